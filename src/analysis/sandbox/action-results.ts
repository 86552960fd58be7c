/** What has become of each of the user's actions at an instant. */
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { actsOn } from '../../simulation/trace/actions.ts'
import { isByHand, isCall } from '../../simulation/trace/calls.ts'
import type { ActionName } from '../../simulation/trace/outcomes.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
  type RunInputs,
} from '../../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { INTERRUPT } from '../../simulation/trace/terminal.ts'
import type { Operation } from '../../simulation/trace/work.ts'
import type { LessonModel } from '../lesson/model.ts'
import { injectedIn, recordsOf } from '../lesson/records.ts'
import { shortTime } from '../wording/numbers.ts'
import { askedIn, type Instant, type OperationRow, rowOf } from './operation-rows.ts'

export interface ActionResult {
  readonly state: OperationRow['state'] | 'later'
  readonly words: string
  /** Says that the line has had to wait for its shell, why it has no effect, or which messages or events occur instead of the one that it names. */
  readonly note?: string | undefined
  /** The operation that it has started, which has the reasons. */
  readonly operation?: Operation | undefined
}

export type ResultAt = (instant: Instant) => ActionResult

export interface ActedRun {
  readonly inputs: RunInputs
  readonly summary?: RunSummary | null | undefined
  /** The document's own interventions, then those of `inputs`. */
  readonly interventions?: readonly Intervention[] | undefined
}

/** The result of a text's line whose message or event does not follow the line above. */
export const missingResult = (isPast = false): ActionResult => ({
  state: 'unconfirmed',
  words: isPast ? 'happened earlier' : 'does not occur',
})

export const LATER: ActionResult = { state: 'later', words: 'to come' }
export const DONE: ActionResult = { state: 'done', words: 'done' }
export const NO_EFFECT: ActionResult = { state: 'failed', words: 'no effect' }

const STRUCK: Partial<Record<ActionName, string>> = {
  lose: 'lost',
  corrupt: 'corrupted',
  delay: 'delayed',
  duplicate: 'duplicated',
  hold: 'held',
}

/** The actions that had no effect. In a Sandbox, a fault on a disk’s next write still waits for the user to ask for one. */
export function missedActions({ inputs, summary }: ActedRun): string[] {
  const goesOn = isByHand(inputs.parameters) || inputs.interventions.some(isTyped)
  const waiting = inputs.interventions
    .filter(({ action }) => goesOn && (action === 'tear' || action === 'interrupt'))
    .map(interventionName)
  return (summary?.didNotApply ?? []).filter((each) => !waiting.includes(each))
}

/** Actions of one instant may have the same name, such as two crashes of a machine. Only the later ones then miss. */
export function isAmong(
  missed: readonly string[],
  { inputs }: ActedRun,
  action: Intervention,
): boolean {
  const name = interventionName(action)
  const later = inputs.interventions.slice(inputs.interventions.indexOf(action) + 1)
  const repeats = later.filter((each) => interventionName(each) === name)
  return missed.filter((each) => each === name).length > repeats.length
}

function missedResult(action: Intervention): ActionResult {
  if (isTyped(action)) return { state: 'failed', words: `not typed: ${action.target} is down` }
  return actsOn(action.action, 'message')
    ? { ...NO_EFFECT, words: 'no effect: no such message' }
    : NO_EFFECT
}

/** Returns a function that gives the results of the line that is typed at a record. */
function typedResults(model: LessonModel): (typed: RecordIndex) => ResultAt | undefined {
  const { trace } = model
  const lines = new Map(recordsOf(trace, ['lineTyped']).map((each) => [each.index, each]))
  const begins = new Map(recordsOf(trace, ['commandBegun']).map((each) => [each.command, each]))
  const operations = new Map(model.work().operations.map((each) => [each.start, each]))
  const turns = groupBy(recordsOf(trace, ['promptShown', 'crash']), ({ host }) => host)
  return (typed) => {
    const line = lines.get(typed)
    if (!line) return undefined
    if (line.line === INTERRUPT) return () => DONE
    const begun = begins.get(line.command)
    const all = turns.get(line.host) ?? []
    const later = all.slice(countWhile(all, ({ index }) => index < typed))
    const lostAt = begun ? NONE : (later.find(({ type }) => type === 'crash')?.index ?? NONE)
    // A shell that is ready has shown its prompt before the line is typed.
    const waits = !begun || (later[0]?.index ?? NONE) < begun.index
    const note =
      begun && waits ? `waited ${shortTime(begun.time - line.time)} for its shell` : undefined
    const operation = begun && operations.get(begun.index)
    return (instant) => {
      if (lostAt < instant.prefix)
        return { state: 'failed', words: `lost when ${line.host} crashed` }
      if (!begun || begun.index >= instant.prefix)
        return { state: 'waiting', words: waits ? 'waits for its shell' : 'running' }
      if (!operation) return { ...DONE, note }
      const { state, words } = rowOf(model, { time: line.time, operation }, instant, false)
      return { state, words, note, operation }
    }
  }
}

/** The keys are the run's own interventions. One that the run does not reach has no entry. */
export function actionResults(run: ActedRun, model: LessonModel): Map<Intervention, ResultAt> {
  const { inputs, summary, interventions = [] } = run
  const missed = missedActions(run)
  const ofLine = typedResults(model)
  const calls = new Map(
    askedIn(model, inputs.interventions, missed).map((each) => [each.call, each]),
  )
  function resultAt(action: Intervention, record: RecordIndex): ResultAt {
    const name = interventionName(action)
    // A line reaches the keyboard in the record after its action.
    if (isTyped(action)) return ofLine(record + 1) ?? (() => missedResult(action))
    const asked = isCall(action) && calls.get(action)
    if (asked)
      return (instant) => {
        const { state, words } = rowOf(model, asked, instant, missed.includes(name))
        return { state, words, operation: asked.operation }
      }
    if (isAmong(missed, run, action)) return () => missedResult(action)
    if (isAmong(summary?.didNotApply ?? [], run, action))
      return () => ({ state: 'waiting', words: 'waits for a write' })
    return () => ({ ...DONE, words: STRUCK[action.action] ?? DONE.words })
  }
  return new Map(
    injectedIn(model.trace, interventions).map(({ record, intervention: action }) => {
      const own = resultAt(action, record)
      return [action, (instant) => (record < instant.prefix ? own(instant) : LATER)]
    }),
  )
}
