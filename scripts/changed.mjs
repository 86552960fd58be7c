// Selects the tests for `npm run test:changed`.
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './project.mjs'
import { readSystems } from './systems.mjs'

const OVER_ALL_FILES = ['src/tidy.test.ts', 'src/circles.test.ts', 'src/docs.test.ts']
const OVER_ALL_SCENARIOS = ['src/testing/', 'src/runner/lab.test.ts', 'src/lab/plot-plan.test.ts']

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

/**
 * The arguments of each run of the unit and browser tools. No arguments select every test.
 * @param {string[]} files
 * @returns {{ unit: string[][], browser: string[][] }}
 */
export function testsFor(files) {
  const tests = files.filter((file) => /\.(test|spec)\.tsx?$/.test(file))
  const sources = files.filter((file) => !tests.includes(file) && !file.endsWith('.md'))
  if (sources.some((file) => !/^src\/(systems\/[^/]+|ui)\//.test(file)))
    return { unit: [[]], browser: [[]] }

  const present = tests.filter((file) => existsSync(join(root, file)))
  const specs = present.filter((file) => file.startsWith('e2e/'))
  const systems = affectedSystems(sources)
  const isPage = sources.some((file) => /^src\/(ui|systems\/[^/]+\/view)\//.test(file))
  const folders = systems.map(({ name }) => `systems/${name}`)
  const titles = [...folders, ...systems.flatMap(({ scenarios }) => scenarios)]
  const pattern = `(?<![\\w-])(${titles.join('|')})(?![\\w-])`
  const own = [
    ...OVER_ALL_FILES,
    ...present.filter((file) => !specs.includes(file)),
    ...folders.map((folder) => `src/${folder}/`),
    ...(systems.length > 0 ? ['src/registry/'] : []),
    ...(isPage ? ['src/ui/'] : []),
    ...(files.some((file) => file.endsWith('.md')) ? ['src/testing/reference/'] : []),
  ]
  const unit = [own]
  const browser = specs.length > 0 ? [specs] : []
  if (systems.length > 0) {
    unit.push([...OVER_ALL_SCENARIOS, '-t', `shared reference|${pattern}`])
    browser.push(['--pass-with-no-tests', '-g', pattern])
  }
  return { unit, browser: isPage ? [[]] : browser }
}
