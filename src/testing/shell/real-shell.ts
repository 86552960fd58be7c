/** Runs a line with the real bash, coreutils and GNU make, in a temporary directory that the line cannot leave. */
import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { outcomeOf } from './compare-lines.ts'
import { filesOf } from './ordinary-lines.ts'

/** Empty directories above the working directory: one for each step upwards that a line may take. */
const DEPTH = 12
const OLD_SECONDS = 1e9
/** Makes ls write what it would on a terminal. */
const PRELUDE =
  'exec 2>&1 9>&1; ls() { if [ /dev/fd/1 -ef /dev/fd/9 ]; then command ls -C -w0 "$@"; else command ls "$@"; fi; }\n'

/** No word may become an absolute path, or lead further up than DEPTH. */
export function isConfined(text: string): boolean {
  const bare = text.replace(/['"\\]/g, '')
  const upwards = bare.match(/\.[.*?[]/g) ?? []
  return upwards.length < DEPTH && !/(?:^|[^\w.*?\]/])\/|\$[\w?]*\/|~/.test(bare)
}

export function runReal(testCase) {
  const { line, makefile = '' } = testCase
  if (!isConfined(`${line}\n${makefile}`))
    throw new Error(`This line might leave its directory: ${line}`)
  const top = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'one-machine-')))
  const root = join(top, ...Array(DEPTH).fill('up'))
  const cwd = join(root, 'src')
  try {
    const before = filesOf(testCase)
    fs.mkdirSync(cwd, { recursive: true })
    for (const [name, text] of Object.entries(before)) {
      if (name.endsWith('/')) fs.mkdirSync(join(cwd, name))
      else fs.writeFileSync(join(cwd, name), text)
      fs.utimesSync(join(cwd, name), OLD_SECONDS, OLD_SECONDS)
    }
    const env = { PATH: process.env.PATH, HOME: cwd, LC_ALL: 'C' }
    const { stdout, status, error } = spawnSync('bash', ['--norc', '-c', PRELUDE + line], {
      cwd,
      env,
      stdio: ['ignore', 'pipe', 'ignore'],
      encoding: 'utf8',
      timeout: 20_000,
    })
    if (error) throw error
    const local = (text) => text.replaceAll(root, '')
    const changes = Object.fromEntries(Object.keys(before).map((name) => [`/src/${name}`, null]))
    for (const path of fs.readdirSync(root, { recursive: true, encoding: 'utf8' })) {
      const stats = fs.statSync(join(root, path))
      const name = stats.isDirectory() ? `/${path}/` : `/${path}`
      const text = stats.isDirectory() ? '' : fs.readFileSync(join(root, path), 'utf8')
      const isOld = stats.isDirectory() || stats.mtimeMs === OLD_SECONDS * 1000
      if (name === '/src/' || (isOld && before[name.slice('/src/'.length)] === text))
        delete changes[name]
      else changes[name] = local(text)
    }
    return outcomeOf(local(stdout), status, changes)
  } finally {
    fs.rmSync(top, { recursive: true })
  }
}
