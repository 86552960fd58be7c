// npm test [-- [--shard=i/n] stage … [arguments]], and test:slow, test:full and test:changed [-- branch]: see docs/testing.md.
// The last line is always `N passed, N failed`, unit and browser tests together.
import './lib/swallowed-options.mjs'
import { spawn } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join, relative } from 'node:path'
import { findBrowser, launchProblem } from './lib/browser.mjs'
import { changedFiles, testsFor } from './lib/changed.mjs'
import { cache, ensureInstalled, root, toolCommand } from './lib/project.mjs'
import { browserReport, failureList, timeTable } from './lib/reports.mjs'
import { GROUPS, runStages } from './lib/stages.mjs'
import { outgrownFiles } from './lib/tiers.mjs'

const SLOWEST_SHOWN = 3
/** Windows limits the length of a command. */
const MOST_NAMED_FILES = 300
const reports = { unit: join(cache, 'unit.json'), browser: join(cache, 'browser.json') }
/** @type {import('./lib/reports.mjs').Report} */
const total = { passed: 0, failed: 0, failures: [], times: [] }

/** @typedef {(name: string, args: string[], env?: object) => Promise<boolean>} Tool */
/** @type {Record<string, (tool: Tool, args: string[]) => Promise<boolean>>} */
const stages = {
  types: (tool, args) => tool('tsc', ['-b', ...args]),
  lint: (tool, args) =>
    tool('biome', [
      'check',
      ...(lintedFiles ? ['--no-errors-on-unmatched', ...lintedFiles] : args),
    ]),
  // The fast tier needs only the page, and opens no round of practice.
  build: (tool, args) =>
    isFastTier
      ? tool('vite', ['build', '--logLevel=warn'], { ONE_MACHINE_PRACTICE: 'off' })
      : tool('vite', ['build', '--logLevel=warn', '--mode', 'site', ...args]),
  async unit(tool, args) {
    rmSync(reports.unit, { force: true })
    const reporters = ['--reporter=minimal', '--reporter=./scripts/vite/test-report.ts']
    // Vitest's own choice leaves a core idle. In its settings, this number would override the command line's.
    const workers = args.some((arg) => arg.startsWith('--maxWorkers')) ? [] : ['--maxWorkers=100%']
    const passed = await tool('vitest', ['run', ...reporters, ...workers, ...args], {
      ONE_MACHINE_REPORT: reports.unit,
    })
    if (existsSync(reports.unit)) addToTotal(readJson(reports.unit), 'npx vitest run --lastFailed')
    return passed
  },
  async browser(tool, args) {
    rmSync(reports.browser, { force: true })
    const path = await findBrowser()
    const problem = await launchProblem(path)
    if (problem) {
      console.error(problem)
      total.failures.push(problem.slice(problem.lastIndexOf('\n') + 1))
      return false
    }
    const passed = await tool('playwright', ['test', ...args], {
      ...(path ? { CHROMIUM_PATH: path } : {}),
      ONE_MACHINE_PORT: process.env.ONE_MACHINE_PORT ?? String(await freePort()),
      ONE_MACHINE_REPORT: reports.browser,
    })
    if (passed) rmSync(join(root, 'test-results'), { recursive: true, force: true })
    if (existsSync(reports.browser))
      addToTotal(browserReport(readJson(reports.browser)), 'npx playwright test --last-failed')
    return passed
  },
}

/**
 * Runs a stage once for each list of arguments. Unless it is live, its output is returned for printing later.
 * @type {(name: string, runs: string[][], isLive: boolean) => Promise<{ passed: boolean, output: Buffer[] }>}
 */
async function runStage(name, runs, isLive) {
  /** @type {Buffer[]} */
  const output = []
  /** @type {Tool} */
  const tool = (program, args, env) =>
    new Promise((resolve, reject) => {
      const child = spawn(...toolCommand(program, args), {
        cwd: root,
        env: { ...process.env, ONE_MACHINE_TOTAL: '', ...env },
        stdio: isLive ? 'inherit' : ['ignore', 'pipe', 'pipe'],
      })
      for (const stream of [child.stdout, child.stderr])
        stream?.on('data', (data) => output.push(data))
      child.on('error', reject).on('close', (status) => resolve(status === 0))
    })
  let passed = true
  for (const args of runs) if (!(await stages[name]?.(tool, args))) passed = false
  return { passed, output }
}

/** @param {string} path */
const readJson = (path) => JSON.parse(readFileSync(path, 'utf8'))

/**
 * @param {import('./lib/reports.mjs').Report} report
 * @param {string} [again] the command that repeats its failed tests
 */
function addToTotal({ passed, failed, failures, times }, again) {
  total.passed += passed
  total.failed += failed
  total.failures.push(...failures)
  total.times.push(...times)
  // Without test:full, the failed case may lie outside the sample.
  if (again && failed > 0 && mode !== '--full')
    total.failures.push(`To repeat these, run “${again}”.`)
}

function printTimes() {
  const [lines, file] = [timeTable(total.times), join(cache, 'times.txt')]
  writeFileSync(file, `${lines.join('\n')}\n`)
  console.log(`\n— slowest files (${relative(root, file)} lists all)`)
  console.log(lines.slice(0, SLOWEST_SHOWN).join('\n'))
}

/**
 * Linting everything would double the time of the first stages, so the slow tier does it. The fast tier lints what has changed since main's previous commit.
 * @returns {string[] | null} null for every file
 */
function latelyChanged() {
  try {
    const files = changedFiles('main~').filter((file) => existsSync(join(root, file)))
    return files.length > MOST_NAMED_FILES ? null : files
  } catch {
    // A download or a shallow clone has no such commit.
    return null
  }
}

/** @type {(name: string) => string} */
function describeStage(name) {
  if (name === 'types') return 'TypeScript checks the sources'
  if (name === 'build') return `Vite builds ${isFastTier ? 'the page' : 'the site'} into dist/`
  if (name === 'lint')
    return lintedFiles
      ? 'Biome checks only the files that differ from the previous commit of main'
      : 'Biome checks style and common mistakes'
  const which = { fast: 'the fast', slow: 'the slow', '': 'the' }[chosenTier]
  return name === 'unit'
    ? `Vitest runs ${which} unit tests`
    : `Playwright runs ${which} tests in e2e/`
}

/** @returns {Promise<number>} */
function freePort() {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.on('error', reject)
    server.listen(0, '127.0.0.1', () => {
      const address = server.address()
      server.close(() => resolve(typeof address === 'object' && address ? address.port : 0))
    })
  })
}

/** @type {(message: string) => never} */
function refuse(message) {
  console.error(message)
  process.exit(2)
}

/** @type {(args: string[]) => Record<string, string[][]>} */
function planNamed(args) {
  const firstOther = args.findIndex((arg) => !Object.hasOwn(stages, arg))
  const named = firstOther === -1 ? args : args.slice(0, firstOther)
  const rest = args.slice(named.length)
  if (rest.length > 0 && named.length !== 1)
    refuse(`usage: npm test [-- ${Object.keys(stages).join(' | ')} …]; arguments after one stage`)
  return Object.fromEntries(
    (named.length > 0 ? named : GROUPS.flat()).map((name) => [name, [rest]]),
  )
}

/** @type {(args: string[]) => Record<string, string[][]>} */
function planChanged([base = 'main', ...rest]) {
  if (rest.length > 0 || base.startsWith('-')) refuse('usage: npm run test:changed [-- branch]')
  let files
  try {
    files = changedFiles(base)
  } catch (error) {
    refuse(`Git cannot compare this folder with “${base}”. ${/** @type {Error} */ (error).message}`)
  }
  console.log(`Files changed since ${base}: ${files.length}`)
  if (files.length === 0) return {}
  const { unit, browser } = testsFor(files)
  return { types: [[]], lint: [[]], build: browser.length > 0 ? [[]] : [], unit, browser }
}

/**
 * One of several machines runs its share of the unit and browser tests. Only the first checks types and lint.
 * @type {(plan: Record<string, string[][]>, option: string) => Record<string, string[][]>}
 */
function planShard(plan, option) {
  const [, index = 0, count = 0] = (/^--shard=(\d+)\/(\d+)$/.exec(option) ?? []).map(Number)
  if (index < 1 || index > count) refuse('usage: --shard=i/n with i from 1 to n, as in --shard=2/4')
  const share = (/** @type {string} */ name) => (plan[name] ?? []).map((each) => [...each, option])
  const shared = { ...plan, unit: share('unit'), browser: share('browser') }
  return index === 1 ? shared : { ...shared, types: [], lint: [] }
}

const shard = process.argv.findLast((arg) => arg.startsWith('--shard'))
const args = process.argv.slice(2).filter((arg) => !arg.startsWith('--shard'))
const mode = ['--slow', '--full', '--changed'].includes(args[0] ?? '') ? args.shift() : undefined
if (mode === '--full') process.env.ONE_MACHINE_FULL = '1'
if (mode === '--slow' && args.length === 0) args.push('lint', 'build', 'unit', 'browser')
// A tool's own arguments choose from both tiers, and an update must reach every generated file.
const isChosen = args.some((arg) => !Object.hasOwn(stages, arg)) || process.env.UPDATE_GOLDEN
const tier = mode === undefined ? 'fast' : mode === '--slow' ? 'slow' : ''
const chosenTier = isChosen ? '' : tier
process.env.ONE_MACHINE_TIER = chosenTier
const isFastTier = mode === undefined && args.length === 0
const lintedFiles = isFastTier ? latelyChanged() : null
// Drawing the thumbnails is most of a build, and their tests are in the slow tier.
if (tier === 'fast') process.env.ONE_MACHINE_THUMBNAILS ??= 'off'
if (shard && mode === '--changed') refuse('test:changed takes no --shard.')
const whole = mode === '--changed' ? planChanged(args) : planNamed(args)
const plan = shard ? planShard(whole, shard) : whole

if (!ensureInstalled()) {
  console.log('0 passed, 1 failed')
  process.exit(1)
}
if (isFastTier)
  console.log('This is the fast tier of the tests. “npm run test:slow” runs the rest.')
mkdirSync(cache, { recursive: true })
const totalFile = process.env.ONE_MACHINE_TOTAL
const earlierTier = totalFile && readFileSync(totalFile, 'utf8')
if (earlierTier) addToTotal(JSON.parse(earlierTier))
const failedStages = await runStages(
  Object.keys(plan).filter((name) => plan[name]?.length),
  (name, isLive) => runStage(name, plan[name] ?? [], isLive),
  (text) => process.stdout.write(text),
  describeStage,
)
if (failedStages.length > 0) {
  // A stage that fails without a failed test of its own still is a failure.
  total.failed ||= 1
  process.exitCode = 1
  total.failures.push(failedStages.join(' '))
}
if (totalFile) writeFileSync(totalFile, JSON.stringify(total))
if (total.times.length > SLOWEST_SHOWN) printTimes()
if (isFastTier) for (const sentence of outgrownFiles(total.times)) console.log(sentence)
if (total.failures.length > 0) console.log(`\n— failures\n${failureList(total.failures)}\n`)
console.log(`${total.passed} passed, ${total.failed} failed`)
