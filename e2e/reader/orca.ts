// Runs the screen reader Orca without a synthesiser, presses real keys, and reads what it would say.
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'

const PATIENCE_MS = 60_000
const POLL_MS = 100

/** Orca loads this file at its start. Its debug log has each utterance, followed by the voice's settings. */
const CUSTOMISATIONS = `
import os, re, orca.debug, orca.settings, orca.speech
log = open(os.path.expanduser('~/speech'), 'a', buffering=1, encoding='utf8')
def keep(level, text='', *rest, **more):
    said = re.match(r"SPEECH OUTPUT: '(.*?)' ?(\\{|voice|None|$)", text, re.S)
    if said:
        log.write(' '.join(said[1].split()) + '\\n')
orca.debug.println = keep
orca.speech.init = lambda: None
orca.settings.enableKeyEcho = orca.settings.sayAllOnLoad = orca.settings.enableBraille = False
`

/** Orca names some signs and passes over others, so only letters and digits are compared. */
const wordsOf = (text: string): string =>
  (text.toLowerCase().match(/[a-z\d]+/g) ?? []).map((word) => `<${word}>`).join('')

export async function until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
  for (const end = Date.now() + PATIENCE_MS; !(await isSo()); await pause(POLL_MS))
    if (Date.now() > end) throw new Error(`Waited in vain for ${what}.`)
}

export class Orca {
  private readonly log = join(homedir(), 'speech')
  private processes: ChildProcess[] = []
  /** The length of the log at the last key. */
  private mark = 0

  async start(): Promise<void> {
    const folder = join(homedir(), '.local/share/orca')
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'orca-customizations.py'), CUSTOMISATIONS)
    writeFileSync(this.log, '')
    // Without a window manager, no window has the focus.
    this.processes = ['openbox', 'orca'].map((name) => spawn(name, { stdio: 'ignore' }))
    await until('Orca to start', () => {
      if (this.processes.some(({ exitCode }) => exitCode !== null))
        throw new Error('Orca or Openbox has exited. Orca runs only once for each user.')
      return this.all() !== ''
    })
  }

  /** Orca would otherwise wait for a synthesiser to say goodbye. */
  stop(): void {
    for (const each of this.processes) each.kill('SIGKILL')
  }

  all(): string {
    return readFileSync(this.log, 'utf8')
  }

  /** What has been said since the last key. */
  said(): string {
    return this.all().slice(this.mark)
  }

  /** `key` is xdotool's name for it. A key that Playwright pressed would bypass Orca. */
  press(key: string): void {
    this.mark = this.all().length
    execFileSync('xdotool', ['key', key])
  }

  timesSaid(text: string): number {
    return wordsOf(this.said()).split(wordsOf(text)).length - 1
  }

  /** Waits until Orca has said all of the texts, and fails if it has repeated one. */
  async saysOnce(...texts: string[]): Promise<void> {
    for (const text of texts) await until(`“${text}”`, () => this.timesSaid(text) > 0)
    const repeated = texts.find((text) => this.timesSaid(text) > 1)
    if (repeated) throw new Error(`Orca has repeated “${repeated}”.`)
  }
}
