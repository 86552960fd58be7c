// Selects the tests for `npm run test:changed`.
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CODE, dependents, readersOf, readSources } from './file-graph.mjs'
import { root } from './project.mjs'
import { readSystems } from './systems.mjs'
import { TESTED_FOLDERS } from './tiers.mjs'

/** They read the sources, so no import leads to them. */
const OVER_ALL_FILES = [
  'src/testing/source/tidy.test.ts',
  'src/testing/source/circles.test.ts',
  'src/testing/manual/docs.test.ts',
]
/** Their tests are named after scenarios, so that a filter selects the affected ones. */
const BY_SCENARIO = [
  'src/testing/reference/reference.test.ts',
  'src/many-runs/lab/lab.test.ts',
  'src/many-runs/lab/plot-plan.test.ts',
  'e2e/lessons/library.spec.ts',
]
/** These walk the library too, but they run whole if they use an affected scenario as an example. */
const WALKS = ['src/many-runs/search/work.test.ts', 'src/testing/release/step-ids.test.ts']
/** A file that samples the lessons is such a walk too. */
const SAMPLES_LESSONS = /\bsampleOfLessons\(|\bsweepCases\(library\)/
const IN_LESSON = /^src\/systems\/[^/]+\/scenarios\/([^/]+)\//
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

/** @type {(file: string) => string} */
const lessonOf = (file) => IN_LESSON.exec(file)?.[1] ?? ''

/**
 * A lesson's own files affect that lesson and those that import them. Any other file affects whole systems.
 * @type {(files: string[], importers: string[]) => string[]}
 */
function affectedScenarios(files, importers) {
  const all = readSystems().flatMap(({ scenarios }) => scenarios)
  const shared = files.filter((file) => !all.includes(lessonOf(file)))
  const affected = [
    ...affectedSystems(shared).flatMap(({ scenarios }) => scenarios),
    ...importers.filter((file) => !TEST.test(file)).map(lessonOf),
  ]
  return all.filter((id) => affected.includes(id))
}

/**
 * Every test loads every system through the registry, so imports say too little here. A test is affected if it lies in an
 * affected system, but not in another of its lessons, imports the file in another way, or names an affected scenario.
 * Of the `filtered` files, only the tests that match the pattern are affected.
 * @type {(sources: Sources, files: string[]) => { tests: string[], filtered: string[], pattern: string }}
 */
function testsOfSystems(sources, files) {
  if (files.length === 0) return { tests: [], filtered: [], pattern: '' }
  const importers = dependents(sources, files, (file) => !file.startsWith('src/scenario/registry/'))
  const ids = affectedScenarios(files, importers)
  const systems = affectedSystems(files)
  const folders = systems.map(({ name }) => `systems/${name}`)
  const others = systems.flatMap(({ scenarios }) => scenarios).filter((id) => !ids.includes(id))
  const suites = readSystems()
    .filter(({ scenarios }) => scenarios.some((id) => ids.includes(id)))
    .map(({ name }) => `src/systems/${name}/library.test.ts`)
  const named = new RegExp(`['"\`.](${ids.join('|') || '(?!)'})['"\`@]`)
  const isBeside = (/** @type {string} */ file) =>
    ['scenario/registry', ...folders].some((folder) => file.startsWith(`src/${folder}/`)) &&
    !others.includes(lessonOf(file))
  const walks = [...sources].flatMap(([file, { text }]) =>
    WALKS.includes(file) || SAMPLES_LESSONS.test(text) ? [file] : [],
  )
  const tests = [...sources].flatMap(([file, { text }]) =>
    isBeside(file) || named.test(text) || (TAKES_ALL_SCENARIOS.test(text) && !walks.includes(file))
      ? [file]
      : [],
  )
  const byScenario = [...suites, ...BY_SCENARIO]
  return {
    tests: [...tests, ...importers].filter((file) => !byScenario.includes(file)),
    filtered: [...new Set([...byScenario, ...walks])],
    pattern: `(?<![\\w-])(${[...folders, ...ids].join('|')})(?![\\w-])`,
  }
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
  const affectsAll = tools.some((file) => SETTINGS.test(file))

  const { tests, filtered, pattern } = testsOfSystems(sources, ofSystems)
  const affected = new Set([
    ...OVER_ALL_FILES,
    ...files,
    ...pages.flatMap((page) => testsOfPage(sources, page)),
    // project.mjs names the command's entry, but most of its users never build it.
    ...dependents(sources, [...shared, ...readers], (file) => file !== 'scripts/lib/project.mjs'),
    ...tests,
  ])
  /** @type {(folders: string[], takesAll: boolean, filter: string[]) => string[][]} */
  const runsIn = (folders, takesAll, filter) => {
    const isOwn = (/** @type {string} */ file) =>
      folders.some((folder) => file.startsWith(`${folder}/`)) &&
      TEST.test(file) &&
      sources.has(file)
    const whole = [...affected].filter(isOwn).sort()
    // A file that runs whole takes only its sample of the lessons, so it runs with the filter too.
    const own = filtered.filter(isOwn)
    return [
      ...(takesAll ? [[]] : whole.length > 0 ? [whole] : []),
      ...(own.length > 0 ? [[...own, ...filter]] : []),
    ]
  }
  const affectsPage = affectsAll || shared.some((file) => IN_PAGE.test(file))
  return {
    unit: runsIn(TESTED_FOLDERS, affectsAll, ['-t', `shared reference|${pattern}`]),
    browser: runsIn(['e2e'], affectsPage, ['--pass-with-no-tests', '--grep', pattern]),
  }
}
