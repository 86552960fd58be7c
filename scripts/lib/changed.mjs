// Selects the tests for `npm run test:changed`.
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CODE, dependents, readersOf, readSources } from './file-graph.mjs'
import { root } from './project.mjs'
import { readSystems } from './systems.mjs'

/** They read the sources, so no import leads to them. */
const OVER_ALL_FILES = ['src/tidy.test.ts', 'src/circles.test.ts', 'src/docs.test.ts']
/** Their tests are named after scenarios, so that a filter selects the affected ones. */
const BY_SCENARIO = [
  'src/testing/reference/reference.test.ts',
  'src/runner/lab.test.ts',
  'src/lab/plot-plan.test.ts',
  'e2e/lessons/library.spec.ts',
]
const SETTINGS = /^(package(-lock)?\.json|(vite|playwright)\.config\.ts|scripts\/test\.mjs)$/
const TEST = /\.(test|spec)\.tsx?$/
const IN_SYSTEM = /^src\/systems\/[^/]+\/(?!view\/)/
const IN_PAGE = /^(index\.html$|public\/|src\/(?!cli\/|testing\/).*\.(tsx?|css)$)/
const TAKES_ALL_SCENARIOS = /\b(library|entries|gallery|exercises)\b.* from '.*\/catalogue\.ts'/

/** @param {string[]} args */
const git = (...args) => execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })

/** The files that differ from the point where this branch left `base`, committed or not. */
export function changedFiles(base = 'main') {
  const changed = git('diff', '--name-only', '--no-renames', '-z', '--merge-base', base, '--')
  const untracked = git('ls-files', '--others', '--exclude-standard', '-z')
  return `${changed}${untracked}`.split('\0').filter(Boolean)
}

/** @param {string} folder */
function sourceOf(folder) {
  if (!existsSync(folder)) return ''
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n')
}

/**
 * The changed systems, those that import their code, and those whose scenarios name their programs or checks.
 * @param {string[]} files below src/systems
 */
function affectedSystems(files) {
  const systems = readSystems().map((system) => ({ ...system, source: sourceOf(system.folder) }))
  /** @param {string[]} paths */
  const systemsOf = (paths) =>
    systems.filter(({ name }) => paths.some((path) => path.startsWith(`src/systems/${name}/`)))
  const providers = new Set(systemsOf(files.filter((file) => !file.includes('/scenarios/'))))
  for (const { name } of providers)
    for (const other of systems) if (other.source.includes(`../${name}/`)) providers.add(other)
  const names = [...providers].flatMap(({ folder }) => {
    const source = sourceOf(join(folder, 'model')) + sourceOf(join(folder, 'checks'))
    return source.match(/(?<=\b(?:name|id): )'[\w-]+'/g) ?? []
  })
  const users = systems.filter(({ folder }) => {
    const source = sourceOf(join(folder, 'scenarios'))
    const used = source.match(/\bprogram: '[\w-]+'|\bchecks: \[[^\]]*/g)?.join() ?? ''
    return names.some((name) => used.includes(name))
  })
  return [...new Set([...systemsOf(files), ...providers, ...users])]
}

/** @typedef {ReturnType<typeof readSources>} Sources */

/**
 * Every test loads every system through the registry, so imports say too little here. A test is affected if it lies in an
 * affected system, imports the file in another way, or names an affected scenario.
 * @type {(sources: Sources, files: string[]) => { tests: string[], pattern: string }}
 */
function testsOfSystems(sources, files) {
  if (files.length === 0) return { tests: [], pattern: '' }
  const systems = affectedSystems(files)
  const folders = systems.map(({ name }) => `systems/${name}`)
  const ids = systems.flatMap(({ scenarios }) => scenarios)
  const pattern = `(?<![\\w-])(${[...folders, ...ids].join('|')})(?![\\w-])`
  const named = new RegExp(`['"\`.](${ids.join('|') || '(?!)'})['"\`@]`)
  const tests = [...sources].flatMap(([file, { text }]) =>
    ['registry', ...folders].some((folder) => file.startsWith(`src/${folder}/`)) ||
    named.test(text) ||
    TAKES_ALL_SCENARIOS.test(text)
      ? [file]
      : [],
  )
  const importers = dependents(sources, files, (file) => !file.startsWith('src/registry/'))
  return { tests: [...tests, ...importers].filter((file) => !BY_SCENARIO.includes(file)), pattern }
}

/**
 * A file of expected values that is named after a scenario counts as a part of it.
 * @param {string} file
 */
function besideScenario(file) {
  const [, id = ''] = /^src\/testing\/.*\/([\w-]+)\.txt$/.exec(file) ?? []
  const system = id && readSystems().find(({ scenarios }) => scenarios.includes(id))
  return system ? `src/systems/${system.name}/scenarios/${id}/test-settings.ts` : file
}

/** @type {(sources: Sources, file: string) => string[]} */
function testsOfPage(sources, file) {
  const readers = [...sources].filter(([, { text }]) => text.includes(`'${file}'`))
  const reference = file.startsWith('src/systems/') ? BY_SCENARIO.slice(0, 1) : []
  return [
    ...readers.map(([reader]) => reader),
    ...reference,
    'src/testing/reference/manual.test.ts',
  ]
}

/**
 * The arguments of each run of the unit and browser tools. No arguments select every test.
 * @param {string[]} files
 * @returns {{ unit: string[][], browser: string[][] }}
 */
export function testsFor(files, sources = readSources()) {
  const pages = files.filter((file) => file.endsWith('.md'))
  const rest = files.filter((file) => !pages.includes(file) && !TEST.test(file))
  const placed = rest.map(besideScenario)
  const ofSystems = placed.filter((file) => IN_SYSTEM.test(file))
  const shared = placed.filter((file) => !ofSystems.includes(file))
  const readers = shared.flatMap((file) => (CODE.test(file) ? [] : readersOf(sources, file)))
  const tools = dependents(sources, shared, (file) => !/^(src|e2e)\//.test(file))
  if (tools.some((file) => SETTINGS.test(file))) return { unit: [[]], browser: [[]] }

  const { tests, pattern } = testsOfSystems(sources, ofSystems)
  const affected = new Set([
    ...OVER_ALL_FILES,
    ...files,
    ...pages.flatMap((page) => testsOfPage(sources, page)),
    // project.mjs names the command's entry, but most of its users never build it.
    ...dependents(sources, [...shared, ...readers], (file) => file !== 'scripts/lib/project.mjs'),
    ...tests,
  ])
  /** @type {(folder: string, filter: string[]) => string[][]} */
  const runsIn = (folder, filter) => {
    const isOwn = (/** @type {string} */ file) =>
      file.startsWith(folder) && TEST.test(file) && sources.has(file)
    const whole = [...affected].filter(isOwn).sort()
    const filtered = BY_SCENARIO.filter((file) => pattern && isOwn(file) && !affected.has(file))
    return [whole, filtered.length > 0 ? [...filtered, ...filter] : []].filter(
      (args) => args.length > 0,
    )
  }
  return {
    unit: runsIn('src/', ['-t', `shared reference|${pattern}`]),
    browser: shared.some((file) => IN_PAGE.test(file))
      ? [[]]
      : runsIn('e2e/', ['--pass-with-no-tests', '--grep', pattern]),
  }
}
