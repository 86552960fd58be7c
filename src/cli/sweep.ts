/** `npm run sweep`: many seeds of every scenario with faults drawn from them, on all cores. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
import { catchMutant } from '../many-runs/search/mutants.ts'
import { BEFORE, DEFAULT_PHASES } from '../many-runs/search/random/phases.ts'
import {
  alignColumns,
  emptyCells,
  emptyTally,
  hitLines,
  merge,
  type Tally,
} from '../many-runs/search/random/tally.ts'
import { runSeed } from '../many-runs/search/swarm.ts'
import { type Slice, sweepSeeds } from '../many-runs/search/sweep-seeds.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { library, libraryDocument } from '../scenario/registry/catalogue.ts'
import { MUTANTS, type Mutant, SEEDS_TO_CATCH } from '../scenario/registry/mutants.ts'
import { decodeLink } from '../sharing/links/link.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { parseArguments, wholeNumber } from './arguments.ts'
import {
  GUIDED_OPTIONS,
  guidedRequest,
  guidedText,
  searchTimed,
  type TimedReport,
  type TimedRequest,
} from './sweep-guided.ts'

const USAGE =
  'npm run sweep -- [scenario…] [--guided [--cpu-seconds N] [--set KEY=VALUE]… [--at ACTION]… [--excuses N]] [--seeds N] [--from N] [--workers N] [--trials N] [--failed FILE] [--json]'
/** From this many seeds on, a coverage gap is a failure. */
const ENOUGH_SEEDS = 1000

interface Options {
  readonly scenarios: readonly ScenarioDocument[]
  readonly seeds: number
  readonly from: number
  readonly workers: number
  /** Searches per mutant, each from a different seed; the median is reported. */
  readonly trials: number
  readonly failed: string
  readonly json: boolean
  /** With `--guided`, the request for each scenario. */
  readonly guided: readonly TimedRequest[] | null
}

type Task =
  | { readonly guided: TimedRequest }
  | { readonly scenario: string; readonly slice: Slice }
  | { readonly mutant: number; readonly first: number }
type Done =
  | { readonly report: TimedReport }
  | { readonly tally: Tally }
  | { readonly mutant: number; readonly seeds: number | null }

function perform(task: Task): Done {
  if ('guided' in task)
    return { report: searchTimed(documentOf(task.guided.scenario), task.guided) }
  if ('slice' in task) return { tally: sweepSeeds(documentOf(task.scenario), task.slice) }
  const mutant = MUTANTS[task.mutant] as Mutant
  const seeds =
    catchMutant(documentOf(mutant.scenario), mutant, task.first, SEEDS_TO_CATCH)?.seeds ?? null
  return { mutant: task.mutant, seeds }
}

function documentOf(id: string): ScenarioDocument {
  const document = libraryDocument(id)
  if (!document) throw new BadInput(`There is no scenario “${id}”.`)
  return document
}

if (!isMainThread && workerData === 'sweep')
  parentPort?.on('message', (task: Task) => parentPort?.postMessage(perform(task)))

/** Runs the tasks on a thread pool, or on this thread if one is enough. */
function performAll(
  tasks: readonly Task[],
  threads: number,
  onDone?: (done: Done) => void,
): Promise<readonly Done[]> {
  const waiting = [...tasks]
  const all: Done[] = []
  const collect = (done: Done): void => {
    all.push(done)
    onDone?.(done)
  }
  if (threads <= 1 || tasks.length <= 1) {
    for (const task of tasks) collect(perform(task))
    return Promise.resolve(all)
  }
  const startWorker = (): Promise<void> =>
    new Promise((resolve, reject) => {
      const worker = new Worker(fileURLToPath(import.meta.url), { workerData: 'sweep' })
      const next = (): void => {
        const task = waiting.shift()
        if (task) worker.postMessage(task)
        else worker.terminate().then(() => resolve(), reject)
      }
      worker.on('message', (done: Done) => {
        collect(done)
        next()
      })
      worker.on('error', reject)
      next()
    })
  const many = Math.min(threads, tasks.length)
  return Promise.all(Array.from({ length: many }, startWorker)).then(() => all)
}

export async function main(argv: readonly string[], root: string): Promise<number> {
  try {
    const options = parseOptions(argv, root)
    return await (options.guided ? guidedSweep(options.guided, options) : sweep(options))
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : 'The sweep failed.'}\n`)
    return 2
  }
}

async function guidedSweep(
  requests: readonly TimedRequest[],
  { workers, json }: Options,
): Promise<number> {
  const tasks = requests.map((guided) => ({ guided }))
  const done = await performAll(tasks, workers, (each) => {
    if (!json && 'report' in each) process.stdout.write(guidedText(each.report))
  })
  const reports = done.flatMap((each) => ('report' in each ? [each.report] : []))
  reports.sort((a, b) => (a.scenario < b.scenario ? -1 : 1))
  if (json) process.stdout.write(`${JSON.stringify({ reports })}\n`)
  return reports.some(({ unexplained }) => unexplained.length > 0) ? 1 : 0
}

/** Seeds that a thread takes at a time: enough to be worth a message, few enough to share them out. */
const SEEDS_PER_TASK = 100

async function sweep(options: Options): Promise<number> {
  const { scenarios, seeds, from, trials } = options
  const again = rerun(options)
  const slices = scenarios.flatMap(({ id }) =>
    Array.from({ length: Math.ceil(seeds / SEEDS_PER_TASK) }, (_, i): Task => {
      const count = Math.min(SEEDS_PER_TASK, seeds - i * SEEDS_PER_TASK)
      return { scenario: id, slice: { from: from + i * SEEDS_PER_TASK, count, step: 1 } }
    }),
  )
  const wanted = MUTANTS.flatMap(({ scenario, faults }, mutant) =>
    scenarios.some(({ id }) => id === scenario) || options.scenarios.length === swept().length
      ? Array.from(
          { length: faults ? Math.min(1, trials) : trials },
          (_, i): Task => ({ mutant, first: from + i * SEEDS_TO_CATCH }),
        )
      : [],
  )
  const done = await performAll([...wanted, ...slices], options.workers)
  const tallies = scenarios.map(({ id }) => {
    const tally = emptyTally(id)
    for (const each of done)
      if ('tally' in each && each.tally.scenario === id) merge(tally, each.tally)
    return tally
  })
  const caught = MUTANTS.map((_, mutant) =>
    done.flatMap((each) => ('mutant' in each && each.mutant === mutant ? [each.seeds] : [])),
  )
  keep(options, tallies)
  if (options.json)
    process.stdout.write(`${JSON.stringify({ again, tallies, mutants: mutantRows(caught) })}\n`)
  else process.stdout.write(`${report(options, again, tallies, caught).join('\n')}\n`)
  const isBad =
    again.length > 0 ||
    tallies.some((tally) => tally.failed.length > 0 || coverageGaps(tally, seeds).length > 0) ||
    caught.some((trialsOf) => trialsOf.includes(null))
  return isBad ? 1 : 0
}

/** Scenarios that declare which faults they tolerate. */
const swept = (): readonly ScenarioDocument[] =>
  library.filter(({ tolerates = [] }) => tolerates.length > 0)

function phasesOf(scenario: string): readonly string[] {
  const { phases = DEFAULT_PHASES } = documentOf(scenario)
  return [...new Set([BEFORE, ...phases.map(({ name }) => name)])]
}

/**
 * Checks never exercised, and tolerated faults never injected in a declared phase. Default phases are exempt because
 * some take no time.
 */
function coverageGaps(tally: Tally, seeds: number): readonly string[] {
  if (seeds < ENOUGH_SEEDS) return []
  const { checks = [], phases = [], tolerates = [] } = documentOf(tally.scenario)
  return [
    ...checks.filter((id) => !tally.exercised[id]).map((id) => `${id} was never exercised`),
    ...emptyCells(
      tally,
      tolerates.map(({ fault }) => fault),
      phases.map(({ name }) => name),
    ),
  ]
}

// What failed before --------------------------------------------------------------------------------------
/** The recorded `scenario check link` lines that still fail. */
function rerun({ failed }: Options): readonly string[] {
  return failedLines(failed).filter((line) => {
    const [, , link = ''] = line.split(' ')
    return failsStill(link)
  })
}

export function failedLines(file: string): readonly string[] {
  if (!existsSync(file)) return []
  return readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('//'))
}

export function failsStill(link: string): boolean {
  const decoded = decodeLink(link)
  if (!decoded.ok) throw new BadInput(`${decoded.sentence} ${link}`)
  const { inputs } = decoded.state
  return runSeed(documentOf(inputs.scenario), inputs).failures.length > 0
}

function keep({ failed }: Options, tallies: readonly Tally[]): void {
  const known = new Set(failedLines(failed))
  const fresh = tallies
    .flatMap((tally) => tally.failed.map(({ check, link }) => `${tally.scenario} ${check} ${link}`))
    .filter((line) => !known.has(line))
  if (fresh.length > 0) appendFileSync(failed, `${fresh.join('\n')}\n`)
}

// Output ---------------------------------------------------------------------------------------------------
function report(
  options: Options,
  again: readonly string[],
  tallies: readonly Tally[],
  caught: readonly (readonly (number | null)[])[],
): readonly string[] {
  const { from, seeds } = options
  return [
    ...again.map((line) => `Fails again: ${line}`),
    ...tallies.flatMap((tally) => [
      '',
      `${tally.scenario}: seeds ${from} to ${from + seeds - 1}, ${tally.events} events, ${tally.failed.length} failed, ${tally.alarms} violated checks that their parameters do not guarantee`,
      ...hitLines(tally, phasesOf(tally.scenario)),
      ...coverageGaps(tally, seeds).map((hole) => `Never: ${hole}`),
      ...tally.failed.flatMap(({ seed, check, says, link }) => [
        `Seed ${seed} violates ${check}: ${says}`,
        `  ${link}`,
      ]),
    ]),
    '',
    ...alignColumns([
      ['fix turned off', 'caught by', 'median', 'most', 'not caught'],
      ...mutantRows(caught).map(({ scenario, fix, check, median, most, missed }) => [
        `${scenario}: ${fix}`,
        check,
        String(median ?? '–'),
        String(most ?? '–'),
        String(missed),
      ]),
    ]),
  ]
}

function mutantRows(caught: readonly (readonly (number | null)[])[]) {
  return MUTANTS.flatMap(({ scenario, fix, check }, i) => {
    const trials = caught[i] ?? []
    if (trials.length === 0) return []
    const found = trials.filter((each) => each !== null).sort((one, other) => one - other)
    const median = found[Math.floor((found.length - 1) / 2)] ?? null
    const most = found[found.length - 1] ?? null
    return [{ scenario, fix, check, median, most, missed: trials.length - found.length }]
  })
}

function parseOptions(argv: readonly string[], root: string): Options {
  const { values, positionals } = parseArguments(
    argv,
    {
      guided: { type: 'boolean', default: false },
      ...GUIDED_OPTIONS,
      seeds: { type: 'string' },
      from: { type: 'string', default: '1' },
      workers: { type: 'string', default: String(availableParallelism()) },
      trials: { type: 'string', default: '9' },
      failed: { type: 'string', default: `${root}/src/many-runs/search/random/failed.txt` },
      json: { type: 'boolean', default: false },
    },
    USAGE,
  )
  const isGuided = values.guided
  const misplaced = !isGuided && Object.keys(GUIDED_OPTIONS).find((name) => name in values)
  if (misplaced) throw new BadInput(`--${misplaced} needs --guided.`)
  const all = isGuided ? library : swept()
  const scenarios = positionals.length > 0 ? positionals.map(documentOf) : all
  const seeds = wholeNumber('--seeds', values.seeds ?? (isGuided ? '3000' : '10000'))
  const from = wholeNumber('--from', values.from)
  return {
    guided: isGuided ? scenarios.map((each) => guidedRequest(each, from, seeds, values)) : null,
    scenarios,
    seeds,
    from,
    workers: wholeNumber('--workers', values.workers),
    trials: wholeNumber('--trials', values.trials),
    failed: values.failed,
    json: values.json,
  }
}
