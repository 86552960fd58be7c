/** What Check reports. The page, the worker and the command line share it. */

import { groupDigits } from '../../../analysis/wording/numbers.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { either, isCall } from '../../../simulation/trace/calls.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { ProtocolError } from '../../../simulation/trace/setup.ts'

export const CHECK_RUNS = 50_000
/** After an edit, so many runs near the last counterexample come first. */
export const NEARBY_RUNS = 1000

/** The steps that one run of an answer may take, if its exercise does not say. */
export const DEFAULT_BUDGET = 1_000_000

/** What Check's runs have shown so far, besides failures. */
export interface Tally {
  /** For each goal, the number of runs that reached it. */
  readonly sometimes: Readonly<Record<string, number>>
  /** The steps of the longest run. */
  readonly mostSteps: number
  /** False if every run was idle. Absent before the first run. */
  readonly hasWorked?: boolean | undefined
  /** In an exercise whose clocks differ: a run has depended on what true_time() gave to the student's code. */
  readonly actsOnTrueTime?: boolean | undefined
  /** The lines of a protocol's handlers that no run executed. Absent before the first run. */
  readonly linesNeverRun?: readonly number[] | undefined
  /** The operations of a protocol whose code no run reached. Absent before the first run. */
  readonly operationsNotTried?: readonly string[] | undefined
  /** For each goal that was reached, the run with the fewest faults. */
  readonly examples?: Readonly<Record<string, Example>> | undefined
}

export interface Example extends Pick<RunInputs, 'seed' | 'interventions'> {
  readonly parameters?: RunInputs['parameters']
  /** When the goal is reached. */
  readonly time: number
}

const isSimpler = (one: Example, other: Example): boolean =>
  (one.interventions.length - other.interventions.length || one.seed - other.seed) < 0

export const EMPTY_TALLY: Tally = { sometimes: {}, mostSteps: 0 }

const inBoth = <T>(one?: readonly T[], other?: readonly T[]): readonly T[] | undefined =>
  one?.filter((each) => other?.includes(each) ?? true) ?? other

export function sumOfTallies(one: Tally, other: Tally): Tally {
  const sums = new Map(Object.entries(one.sometimes))
  for (const [id, runs] of Object.entries(other.sometimes)) sums.set(id, (sums.get(id) ?? 0) + runs)
  const examples = new Map(Object.entries(one.examples ?? {}))
  for (const [id, example] of Object.entries(other.examples ?? {})) {
    const known = examples.get(id)
    if (!known || isSimpler(example, known)) examples.set(id, example)
  }
  return {
    sometimes: Object.fromEntries(sums),
    linesNeverRun: inBoth(one.linesNeverRun, other.linesNeverRun),
    operationsNotTried: inBoth(one.operationsNotTried, other.operationsNotTried),
    examples: Object.fromEntries(examples),
    mostSteps: Math.max(one.mostSteps, other.mostSteps),
    hasWorked: one.hasWorked || (other.hasWorked ?? one.hasWorked),
    ...((one.actsOnTrueTime || other.actsOnTrueTime) && { actsOnTrueTime: true }),
  }
}

/** Check ends at the first run that fails or exceeds the budget. */
export interface CheckResult extends Tally {
  /** The number of runs made, the last included. */
  readonly runs: number
  readonly found: Counterexample | null
  readonly isTooSlow: boolean
}

/** Only an exercise has a budget. It is for one run, so that it does not matter how workers divide the runs. */
export const budgetOf = ({ exercise }: Pick<ScenarioDocument, 'exercise'>): number =>
  exercise ? (exercise.budget ?? DEFAULT_BUDGET) : Number.POSITIVE_INFINITY

/** The parameter whose further values Check tries by itself, in an exercise with long outages. */
export const WORKLOAD = 'workload'

/**
 * The parameters of Check's usual runs. The run on screen may have a counterexample's long workload, or none because it
 * is made by hand. A scenario that lists calls of its own needs no other workload.
 */
export function checkedParameters(
  { exercise, switches, interventions }: ScenarioDocument,
  parameters: RunInputs['parameters'],
): RunInputs['parameters'] {
  const checked = { ...parameters }
  if (exercise?.longOutageMs) delete checked[WORKLOAD]
  const byHand = switches.find(({ key }) => key === 'byHand')
  if (byHand?.kind !== 'choice' || interventions?.some(isCall)) return checked
  const own = byHand.values.find(({ value }) => value !== 'on')?.value
  if (own === undefined || (checked.byHand ?? byHand.default) !== 'on') return checked
  if (own === byHand.default) delete checked.byHand
  else checked.byHand = own
  return checked
}

/** Null if Check has tried every operation. An exercise is checked without calls, so there is nothing to advise. */
export function notTriedSentence(
  { exercise }: Pick<ScenarioDocument, 'exercise'>,
  { operationsNotTried = [] }: Partial<Tally>,
): string | null {
  if (exercise || operationsNotTried.length === 0) return null
  const names = either(operationsNotTried.map((name) => `“${name}”`))
  return `No run tried the operation ${names}. To check an operation, ask for it first, or let the workload call it.`
}

export function noWorkSentence(document: ScenarioDocument, tally: Partial<Tally>): string {
  if (document.protocol === undefined)
    return 'No run did any work that an invariant judges, so nothing was checked.'
  const advice =
    notTriedSentence(document, tally) ?? 'Let a node send a message or set a timer in start().'
  return `No run did any work, so nothing was checked. ${advice}`
}

export interface Violation {
  /** The invariant's id; for a protocol, the name of its function. */
  readonly check: string
  readonly time: number
  readonly says: string
}

/** A run that fails, and from which no fault can be left out. It has a violation or an author's error. */
export interface Counterexample {
  /** The number of the first run that failed, from 1; 0 if it was found near an earlier counterexample. */
  readonly run: number
  readonly inputs: RunInputs
  readonly violation: Violation | null
  readonly error: ProtocolError | null
}

export function errorSentence({ line, message, variables, calls, where }: ProtocolError): string {
  const path =
    calls.length > 1 ? calls.map((call) => `${call.name} (line ${call.line})`).join(' → ') : ''
  const values = variables.map(({ name, value }) => `${name} = ${value}`).join(', ')
  return `Line ${line}, in ${where}: ${message.replace(/(?<![.!?])$/, '.')}${path && ` Calls: ${path}.`}${values && ` Variables: ${values}.`}`
}

export const tooSlowSentence = (budget: number): string =>
  `A run takes more than ${groupDigits(budget)} steps, which is this exercise’s budget. Look for a long loop, a very short or very long timer, or a flood of messages.`
