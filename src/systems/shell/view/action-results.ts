/** What has become of each of the user's actions at the instant on screen. */

import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { injectedIn, recordsOf } from '../../../analysis/lesson/records.ts'
import { type Instant, type OperationRow, rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { shortTime } from '../../../analysis/wording/numbers.ts'
import { groupBy } from '../../../base/group-by.ts'
import { countWhile } from '../../../base/search.ts'
import { actsOn } from '../../../simulation/trace/actions.ts'
import { NONE, type RecordIndex } from '../../../simulation/trace/record.ts'
import {
  type Intervention,
  interventionName,
  isTyped,
} from '../../../simulation/trace/run-inputs.ts'
import { INTERRUPT } from '../../../simulation/trace/terminal.ts'
import { lessonModelOf } from '../../../ui/drawing/picture/load-model.ts'
import { runHere } from '../../../ui/experimenting/sandbox/press-rows.ts'
import type { AppState, RunView } from '../../../ui/store/app-state.ts'
import { clockOf } from '../../../ui/store/playback/sandbox-clock.ts'
import { shownState } from '../../../ui/store/runs/held.ts'
import { missedActions } from '../../../ui/store/runs/missed-faults.ts'

export interface ActionResult {
  readonly state: OperationRow['state'] | 'later'
  readonly words: string
  /** Says that the line has had to wait for its shell. */
  readonly note?: string | undefined
}

type ResultAt = (instant: Instant) => ActionResult

const LATER: ActionResult = { state: 'later', words: 'to come' }
const DONE: ActionResult = { state: 'done', words: 'done' }

function missedResult(action: Intervention): ActionResult {
  if (isTyped(action)) return { state: 'failed', words: `not typed: ${action.target} is down` }
  const words = actsOn(action.action, 'message') ? 'no effect: no such message' : 'no effect'
  return { state: 'failed', words }
}

/** Returns a function that gives the results of the line that is typed at a record. */
function lineResults(model: LessonModel): (typed: RecordIndex) => ResultAt | undefined {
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
      return { state, words, note }
    }
  }
}

function resultsOf(run: RunView, model: LessonModel): Map<Intervention, ResultAt> {
  const missed = new Set(missedActions(run))
  const ofLine = lineResults(model)
  return new Map(
    injectedIn(model.trace, run.interventions ?? []).map(({ record, intervention: action }) => {
      // A line reaches the keyboard in the record after its action.
      const typed = isTyped(action) ? ofLine(record + 1) : undefined
      const isMissed = isTyped(action) || missed.has(interventionName(action))
      const own = typed ?? (() => (isMissed ? missedResult(action) : DONE))
      return [action, (instant) => (record < instant.prefix ? own(instant) : LATER)]
    }),
  )
}

const NO_RESULTS: ReadonlyMap<Intervention, ActionResult> = new Map()

interface Known {
  readonly all: Map<Intervention, ResultAt>
  readonly instant: Instant
  readonly results: ReadonlyMap<Intervention, ActionResult>
}

const known = new WeakMap<RunView, Known>()

const isSame = (a: ActionResult, b: ActionResult | undefined): b is ActionResult =>
  a.state === b?.state && a.words === b.words && a.note === b.note

/** An action whose run is still being simulated has no entry. The map and each result stay the same object until they change. */
export function resultsHere(state: AppState): ReadonlyMap<Intervention, ActionResult> {
  const [shown, run] = [shownState(state), runHere(state)]
  const model = lessonModelOf(run)
  if (!run || !model) return NO_RESULTS
  const { cursor } = shown
  const prefix = run.trace.prefix(cursor)
  const instant = { prefix, isSettled: cursor.time >= (clockOf(shown)?.settledNs ?? 0) }
  const last = known.get(run)
  if (last?.instant.prefix === prefix && last.instant.isSettled === instant.isSettled)
    return last.results
  const all = last?.all ?? resultsOf(run, model)
  const entries = run.inputs.interventions.map((action) => {
    const [now, before] = [all.get(action)?.(instant) ?? LATER, last?.results.get(action)]
    return [action, isSame(now, before) ? before : now] as const
  })
  const isUnchanged = last && entries.every(([action, now]) => last.results.get(action) === now)
  const results = isUnchanged ? last.results : new Map(entries)
  known.set(run, { all, instant, results })
  return results
}
