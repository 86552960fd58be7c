// npm run sweep:<name> and npm run sentences: runs one of the long searches in src/testing.
import './lib/swallowed-options.mjs'
import { pathToFileURL } from 'node:url'
import { write } from './lib/pages.mjs'
import { bundle } from './lib/project.mjs'

/**
 * Each file exports `main`, which takes the arguments and returns the exit status.
 * @type {Record<string, string>}
 */
const SWEEPS = {
  // Random command lines, compared with the real bash, coreutils and GNU make.
  bash: 'src/testing/shell/sweep-bash.ts',
  // Every fault that the written cases must cover.
  cases: 'src/testing/case-sweep/sweep-cases.ts',
  // An audit of the screens of seeded experiments on every lesson.
  experiments: 'src/testing/experiment-sweep/sweep-experiments.ts',
  // Numbered requests from several senders, under faults.
  kernel: 'src/testing/kernel-search/sweep-kernel.ts',
  // Check in full, on planted bugs and on the library’s protocols.
  protocols: 'src/testing/protocols/sweep-protocols.ts',
  // Generated Python programs, compared with python3.
  python: 'src/testing/python/sweep-python.ts',
  // Each kind of sentence that the systems write, with examples.
  sentences: 'src/testing/sentences/sweep-sentences.ts',
  // Random shell sessions under faults, compared with a plain file system.
  shell: 'src/testing/shell/sweep-shell.ts',
}

const [name = '', ...args] = process.argv.slice(2)
const entry = SWEEPS[name]
if (!entry) {
  console.error(`There is no sweep “${name}”. The sweeps are ${Object.keys(SWEEPS).join(', ')}.`)
  process.exit(2)
}
const { main } = await import(pathToFileURL(await bundle(entry, ['src'])).href)
try {
  // A bundle does not know where the project is, so a sweep that updates the manual is given `write`.
  process.exitCode = await main(args, write)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exitCode = 2
}
