/** The installed `one-machine` command: serves the app, or runs a `sim` command. Bundled into dist-cli/. */
import { readFileSync } from 'node:fs'
import { enableCompileCache } from 'node:module'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isMainThread } from 'node:worker_threads'
import { helpText, SERVE_USAGE, wantsHelp } from './usage.ts'

const root = join(fileURLToPath(import.meta.url), '../..')

const userCache = (): string => process.env.XDG_CACHE_HOME || join(homedir(), '.cache')

/** Explaining a long run makes much garbage, and V8 would let the heap grow to four times what is in use. */
async function collectGarbageSooner(): Promise<void> {
  const { setFlagsFromString } = await import('node:v8')
  setFlagsFromString('--heap-growing-percent=30')
  setFlagsFromString('--semi-space-growth-factor=1')
}

async function command(argv: readonly string[]): Promise<number> {
  const [first = 'serve'] = argv
  if (first === '--version' || first === '-v') {
    process.stdout.write(
      `${JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).version}\n`,
    )
    return 0
  }
  if (wantsHelp(argv)) {
    process.stdout.write(`${SERVE_USAGE}\n${helpText('one-machine')}`)
    return 0
  }
  // Compiling takes a quarter of a short run, and make starts the command once for each figure.
  // Node's own choice is the shared temporary folder, where another user could leave code for it to run.
  enableCompileCache(process.env.NODE_COMPILE_CACHE || join(userCache(), 'one-machine'))
  const { main, reportError } = await import('./main.ts')
  if (argv.includes('--explain')) await collectGarbageSooner()
  if (first !== 'serve' && !first.startsWith('-')) return main(argv, 'one-machine')
  const { serve } = await import('./serve.ts')
  return serve(argv.slice(first === 'serve' ? 1 : 0), root).catch(reportError)
}

// A reader such as `head` may close the pipe early.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error
})
if (isMainThread) process.exitCode = await command(process.argv.slice(2))
