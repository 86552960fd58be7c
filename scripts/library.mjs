// Runs the tests that cover the whole library, for the named scenarios or systems only.
import './lib/swallowed-options.mjs'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { ensureInstalled, root, runTool } from './lib/project.mjs'

const REFERENCE = 'src/testing/reference'
const ACROSS_SYSTEMS = ['src/testing/release', 'src/many-runs/lab/plot-plan']

/** @param {string} path below src/systems */
function foldersIn(path) {
  const folder = join(root, 'src/systems', path)
  if (!existsSync(folder)) return []
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
}

/** @param {string} name a system or a scenario */
function systemOf(name) {
  const systems = foldersIn('.')
  const system = systems.includes(name)
    ? name
    : systems.find((each) => foldersIn(`${each}/scenarios`).includes(name))
  if (system) return system
  console.error(`There is no scenario or system “${name}”. The systems are ${systems.join(', ')}.`)
  return process.exit(2)
}

/** @param {string} name a system or a scenario */
const titlesOf = (name) =>
  name === systemOf(name) ? [`systems/${name}`, ...foldersIn(`${name}/scenarios`)] : [name]

const [mode, ...args] = process.argv.slice(2)
const names = args.filter((arg) => arg !== '--update')
const titles = names.flatMap(titlesOf)
const suites =
  names.length > 0
    ? names.map((name) => `systems/${systemOf(name)}/library.test.ts`)
    : ['/library.test.ts']
const filter =
  titles.length > 0 ? ['-t', `shared reference|(?<![\\w-])(${titles.join('|')})(?![\\w-])`] : []
const manual =
  titles.length > 0 ? [] : ['src/testing/manual/docs.test.ts', 'src/testing/manual/figure.test.ts']
const files = [REFERENCE, ...(mode === 'docs' ? manual : [...suites, ...ACROSS_SYSTEMS])]
const update = mode === 'docs' || args.includes('--update')
const env = { ...process.env, ONE_MACHINE_NAMED: '1', ...(update && { UPDATE_GOLDEN: '1' }) }

if (!ensureInstalled()) process.exit(1)
// One worker loads the library once, and no two tests rewrite a page at the same time. The isolated projects would load it again.
process.exitCode = runTool(
  'vitest',
  ['run', '--maxWorkers=1', '--project=together', '--reporter=minimal', ...files, ...filter],
  { env },
)
