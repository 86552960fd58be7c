/**
 * The installed `draw`, in processor time: of the lost reply against a cold start of Mermaid, of every example, and of a long text.
 * Mermaid's time is that of Chromium's processes, and of the Node program that drives them.
 */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findBrowser } from '../scripts/lib/browser.mjs'
import { builtCommand, nodeCpuMs } from './built-command.ts'
import { limitedRatio, median, ratioRow, row } from './statistics.ts'

const ROUNDS = Number(process.env.ONE_MACHINE_ROUNDS ?? 5)
const EXAMPLES = 'src/scenario/examples'

const mermaidRun = (filter: string, second: string, balance: number): string => `
  Note over A,S: Duplicate filter: ${filter}
  A->>S: LOOKUP
  S->>A: FOUND
  A->>S: ADD 5
  Note over S: execute
  S-xA: REPLY 105
  Note over A: timeout
  A-->>S: ADD 5
  Note over S: ${second}
  S->>A: REPLY ${balance}`

const LOST_REPLY = `sequenceDiagram${mermaidRun('off', 'execute again', 110)}${mermaidRun('on disk', 'duplicate', 105)}`

/** 100 lines, in which every third request loses its reply. */
const LONG_TEXT = [
  'system lost-reply',
  'set duplicateTable=off',
  ...Array.from({ length: 98 }, (_, i) => (i % 4 === 1 ? 'drop REPLY' : `A add ${1 + (i % 9)}`)),
].join('\n')

/** The time of the whole start, and that of Chromium alone. */
async function mermaidMs(folder: string): Promise<number[]> {
  const args = ['bench/mermaid-start.mjs', await findBrowser(), folder, LOST_REPLY]
  const { NODE_EXTRA_CA_CERTS: _, ...env } = process.env
  const { svg, browserMs, driverMs } = JSON.parse(
    String(execFileSync(process.execPath, args, { env })),
  )
  if (!svg.includes('REPLY 110')) throw new Error('Mermaid has not drawn the diagram.')
  return [browserMs + driverMs, browserMs]
}

export default async function bench(): Promise<void> {
  const [command, peer] = [builtCommand(), process.env.ONE_MACHINE_MERMAID]
  const drawMs = (file: string): number => nodeCpuMs([command, 'draw', '--file', file])
  const timed = (name: string, file: string): void =>
    row(name, `${median(Array.from({ length: ROUNDS }, () => drawMs(file))).toFixed(0)} ms`)
  if (peer) {
    const rounds: number[][] = []
    for (let round = 0; round < ROUNDS; round++)
      rounds.push([drawMs(`${EXAMPLES}/lost-reply.txt`), ...(await mermaidMs(peer))])
    const [own, other, browser] = [0, 1, 2].map((i) => median(rounds.map((round) => round[i])))
    row('Mermaid', `${other.toFixed(0)} ms`)
    limitedRatio('The lost reply, against Mermaid', own / other, 0.25)
    ratioRow('The lost reply, against Mermaid’s Chromium alone', own / browser)
  } else row('Mermaid', 'not installed')
  for (const name of readdirSync(EXAMPLES).filter((each) => each.endsWith('.txt')))
    timed(name, join(EXAMPLES, name))
  const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
  try {
    writeFileSync(join(folder, 'long.txt'), LONG_TEXT)
    timed('A text of 100 lines', join(folder, 'long.txt'))
  } finally {
    rmSync(folder, { recursive: true })
  }
}
