/**
 * The guided search tries what a user can do to a scenario, and reports the violations that no known limit explains.
 * It extends the schedules that reach something new, and so gets deep into a protocol's recovery.
 */
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import type { RunOptions } from '../../scenario/runner/run.ts'
import { BadInput } from '../../simulation/engine/assert.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import type { LimitReached } from '../../simulation/trace/setup.ts'
import { commandOf, type Example, shrunk } from './guided-example.ts'
import { type Schedule, Setting } from './guided-setting.ts'
import { drawWideParameters, fixesOn } from './random/parameters.ts'
import type { Failure, SeedResult } from './swarm.ts'
import { linkOf } from './sweep-seeds.ts'

/** Of every three batches, one goes to a new setting, for breadth. The others go to one that lasts, for depth. */
const BATCH_RUNS = 10
const LASTING_RUNS = 1000
const SHRUNK_PER_CHECK = 3

export interface Finding {
  readonly check: string
  readonly says: string
  /** The number of every run with a similar violation; the reproduction comes from the first. */
  readonly seeds: number[]
  readonly command: string
  readonly link: string
}

export interface Excuse {
  readonly check: string
  readonly limit: string
  readonly says: string
  readonly command: string
}

export interface GuidedReport {
  readonly scenario: string
  /** The number of runs, apart from those that shrink an example. */
  seeds: number
  /** Runs in which a drawn fault took effect. */
  faultyRuns: number
  events: number
  readonly unexplained: Finding[]
  /** Runs per `check: limit`. */
  readonly limits: Record<string, number>
  /** A random sample of those runs, shrunk. */
  readonly excused: Excuse[]
  /** Runs per check that was violated under parameters for which `promisedWhen` does not guarantee it. */
  readonly expected: Record<string, number>
  /** Runs per check that was exercised. */
  readonly exercised: Record<string, number>
}

export interface GuidedRequest {
  /** The number of the first run. A setting's seed is the number of its own first run. */
  readonly from: number
  readonly count: number
  /** If these are given, no parameter is drawn. */
  readonly parameters?: RunInputs['parameters']
  /** Calls or typed lines that every run has. */
  readonly work?: RunInputs['interventions']
  /** The size of the sample for each limit. */
  readonly excuses?: number
}

export interface GuidedOptions extends GuidedRequest {
  /** Asked after each run. */
  readonly shouldStop?: (report: GuidedReport) => boolean
  /** For tests: a mutant, and an observer of the runs with faults. */
  readonly run?: Pick<RunOptions, 'mutate' | 'observer'>
}

export function searchGuided(document: ScenarioDocument, options: GuidedOptions): GuidedReport {
  const { from, count, excuses = 0, shouldStop } = options
  const report: GuidedReport = {
    ...{ scenario: document.id, seeds: 0, faultyRuns: 0, events: 0 },
    ...{ unexplained: [], limits: {}, excused: [], expected: {}, exercised: {} },
  }
  const samples = new Map<string, Example<LimitReached>[]>()
  const sampling = new RandomStream(from, 'excuses')
  const settings = settingsOf(document, options)
  for (let n = 0; n < count && !(n > 0 && shouldStop?.(report)); n++) {
    const setting = settings.next().value
    const [schedule, result] = setting.next()
    tally(report, schedule, result)
    for (const outcome of firstOfEach(result.failures, ({ check }) => check))
      findingOf(report, { setting, schedule, outcome }, result).seeds.push(from + n)
    for (const outcome of firstOfEach(result.limits, limitName)) {
      // Each run with this limit is equally likely to end up in the sample.
      const sample = samples.get(limitName(outcome)) ?? []
      const place =
        sample.length < excuses
          ? sample.length
          : sampling.below(report.limits[limitName(outcome)] ?? 1)
      if (place < excuses) sample[place] = { setting, schedule, outcome }
      samples.set(limitName(outcome), sample)
    }
  }
  report.excused.push(...[...samples.values()].flat().map(excuseOf))
  return report
}

/** The setting of each run. Every other lasting one favours pauses and isolations, beginning with the first. */
function* settingsOf(
  document: ScenarioDocument,
  options: GuidedOptions,
): Generator<Setting, never> {
  let seed = options.from
  for (let favoursSilences = true; ; favoursSilences = !favoursSilences) {
    const lasting = settingOf(document, seed, favoursSilences, options)
    for (let batch = 0; lasting.runs < LASTING_RUNS; batch++) {
      const setting = batch % 3 === 1 ? settingOf(document, seed, false, options) : lasting
      for (let n = 0; n < BATCH_RUNS; n++) yield setting
      seed += BATCH_RUNS
    }
  }
}

function settingOf(
  document: ScenarioDocument,
  seed: number,
  favoursSilences: boolean,
  options: GuidedOptions,
): Setting {
  const { parameters: given, work = [] } = options
  const start = (drawn: RunInputs['parameters']): Setting => {
    const parameters = { ...drawn, ...given }
    return new Setting(
      document,
      seed,
      { parameters, work, episodes: [] },
      { ...options.run, favoursSilences },
    )
  }
  // A Python lesson does not say which of its parameters plant a bug.
  const isFixed = given !== undefined || document.protocol !== undefined
  try {
    return start(isFixed ? fixesOn(document) : drawWideParameters(document, seed))
  } catch (error) {
    // A program may reject a combination of parameters that the document allows.
    if (error instanceof BadInput) return start(fixesOn(document))
    throw error
  }
}

export const limitName = ({ check, limit }: Pick<Excuse, 'check' | 'limit'>): string =>
  `${check}: ${limit}`

function tally(report: GuidedReport, { episodes }: Schedule, result: SeedResult): void {
  const count = (counts: Record<string, number>, keys: readonly string[]): void => {
    for (const key of new Set(keys)) counts[key] = (counts[key] ?? 0) + 1
  }
  const drawn: string[] = episodes.flat().map(({ action }) => action)
  report.seeds++
  if (result.hits.some(({ fault }) => drawn.includes(fault))) report.faultyRuns++
  report.events += result.events
  count(report.limits, result.limits.map(limitName))
  count(
    report.expected,
    result.alarms.map(({ check }) => check),
  )
  count(report.exercised, result.exercised)
}

function firstOfEach<T>(items: readonly T[], keyOf: (item: T) => string): readonly T[] {
  return items.filter((item, i) => items.findIndex((each) => keyOf(each) === keyOf(item)) === i)
}

/** Violations are similar if their messages differ only in names and numbers. */
function groupOf({ check, says }: Pick<Failure, 'check' | 'says'>): string {
  return [check, ...says.split(' ').filter((word) => !/^[A-Z]|\d/.test(word))].join(' ')
}

/** Adds a finding to the report, unless it has a similar one. */
function findingOf(report: GuidedReport, found: Example<Failure>, result: SeedResult): Finding {
  const { setting, outcome } = found
  const isSimilar = (other: Pick<Failure, 'check' | 'says'>): boolean =>
    groupOf(other) === groupOf(outcome)
  const earlier = report.unexplained.filter(({ check }) => check === outcome.check)
  const known = earlier.find(isSimilar)
  if (known) return known
  const isAffordable =
    result.events <= setting.eventsMax('shrunk') && earlier.length < SHRUNK_PER_CHECK
  const example = isAffordable ? shrunk(found, ({ failures }) => failures.find(isSimilar)) : found
  const { check, says } = example.outcome
  const link = linkOf(setting.document, setting.inputsOf(example.schedule), example.outcome)
  const finding = { check, says, seeds: [], command: commandOf(example), link }
  report.unexplained.push(finding)
  return finding
}

function excuseOf(found: Example<LimitReached>): Excuse {
  const name = limitName(found.outcome)
  const example = shrunk(found, ({ limits }) => limits.find((each) => limitName(each) === name))
  const { check, limit, says } = example.outcome
  return { check, limit, says, command: commandOf(example) }
}
