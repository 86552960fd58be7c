/** How far Compare draws its second run. It keeps pace with the first, and rests at its own event when the first does. */

import { compareCursors } from '../../../analysis/cursors.ts'
import { rangeStart, stepCursors } from '../../../analysis/story/story-steps.ts'
import { pairsOf, type TimedOperation } from '../../../explanation/operations.ts'
import type { ResolvedRun } from '../../../scenario/text/resolved-text.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { pacedCursor } from '../../drawing/picture/composition.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { AppState, RunView } from '../app-state.ts'
import { experimentStep, explanationHere, isAtResult } from '../changes/experiment.ts'
import { experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { clockOf, hasClock } from '../playback/sandbox-clock.ts'
import { pictureHere } from '../story/steps.ts'
import { endHere } from '../story/voice.ts'

/** Where the page on screen rests in the second run. Null if its event does not happen there. */
export function otherRest(state: AppState): Cursor | null {
  const picture = pictureHere(state)
  return (picture && state.other && stepCursors(state.other.trace, [picture])[0]) ?? null
}

/** Null outside the range of the page on screen. */
function withinPage(state: AppState, run: RunView, other: RunView): Cursor | null {
  const { cursor } = state
  const picture = pictureHere(state)
  const [end, to] = [isAtTakeaway(state) ? cursor : endHere(state), otherRest(state)]
  if (!picture || !end || !to || compareCursors(cursor, end) > 0) return null
  const [lead, first] = [run, other].map(
    ({ trace }) => rangeStart(trace, picture.historyFrom ?? picture.from) ?? undefined,
  )
  if (lead && compareCursors(cursor, lead) < 0) return cursor
  return pacedCursor(cursor, { first: lead, to: end }, { first, to })
}

function lastEventOf(run: RunView): Cursor | undefined {
  const record = lessonModelOf(run)?.events.at(-1)
  return record === undefined ? undefined : run.trace.cursorAfter(record)
}

/** Where one of the first run's operations ends in the second run. */
function endInOther(
  run: RunView,
  other: RunView,
  isIt: (operation: TimedOperation) => boolean,
): Cursor | undefined {
  const [now, before] = [run, other].map((each) => {
    const [model, { summary }] = [lessonModelOf(each), each]
    return model && summary && { ...each, model, summary }
  })
  const pair = now && pairsOf(now, before).find(({ after }) => after && isIt(after))
  const end = pair?.before?.end ?? NONE
  return end === NONE ? undefined : other.trace.cursorAfter(end)
}

/** The second run's own instants for what the first has reached. */
function reachedIn(state: AppState, run: RunView, other: RunView): (Cursor | null | undefined)[] {
  const { cursor, document } = state
  if (hasClock(state)) {
    const [own, second] = [clockOf(state), clockOf({ ...state, run: other })]
    const hasSettled = own && cursor.time >= Math.min(own.settledNs, own.stopNs)
    return hasSettled && second ? [{ time: second.settledNs, ordinal: -1 }] : []
  }
  const ifReached = (
    find: (each: RunView) => Cursor | null | undefined,
  ): ReturnType<typeof find> => {
    const own = find(run)
    return own && compareCursors(own, cursor) <= 0 ? find(other) : null
  }
  if (!experimentHere(state)) return [otherRest(state), ifReached(lastEventOf)]
  if (!isAtResult(state)) return []
  const step = document?.story.find(({ id }) => id === experimentHere(state)?.page)
  const eventOfStep = ({ trace }: RunView): Cursor | null | undefined =>
    step && stepCursors(trace, [step])[0]
  return [
    endInOther(run, other, ({ index }) => index === explanationHere(state)?.subject),
    // If the change does away with the step's event, the second run shows what is missing.
    eventOfStep(run) ? ifReached(eventOfStep) : eventOfStep(other),
    ifReached(lastEventOf),
  ]
}

/** If a value's result rests at the end of an operation, the second run stops at the same one, unless it has a violation to show. */
function sameRest(state: AppState, run: RunView, other: RunView): Cursor | undefined {
  const { comparison, cursor } = state
  if (comparison?.kind !== 'value' || other.summary?.violations.length) return undefined
  if (!isAtResult(state) || experimentStep(state)?.picture.to.time !== cursor.time) return undefined
  return endInOther(run, other, ({ end }) => end !== NONE && run.trace.time(end) === cursor.time)
}

/** Each run of a text has its own instants, so the second is as far from one line to the next as the first is. */
function cursorByLines({ ownScenario, cursor }: AppState): Cursor | undefined {
  const { main, compared } = ownScenario?.resolved ?? {}
  if (!main || !compared) return undefined
  const instantsOf = ({ lines, endNs }: ResolvedRun): number[] =>
    [0, ...lines.map(({ ns }) => Math.min(ns, endNs)), endNs].sort((a, b) => a - b)
  const [own, other] = [instantsOf(main), instantsOf(compared)]
  const at = own.findLastIndex((ns) => ns <= cursor.time)
  const [from = 0, to] = own.slice(at)
  const [otherFrom = 0, otherTo = 0] = other.slice(at)
  const pace = to === undefined ? 1 : (otherTo - otherFrom) / (to - from)
  return { time: otherFrom + Math.floor((cursor.time - from) * pace), ordinal: -1 }
}

/** The instant at which one of the runs on screen is drawn while the first is at `cursor`. */
export function cursorIn(state: AppState, shown: RunView | null, cursor = state.cursor): Cursor {
  const { run, other } = state
  if (!run || !other || shown !== other) return cursor
  const here = { ...state, cursor }
  const ofText = state.comparison?.kind === 'text' && cursorByLines(here)
  if (ofText) return ofText
  return (
    withinPage(here, run, other) ??
    reachedIn(here, run, other).reduce<Cursor>(
      (latest, each) => (each && compareCursors(each, latest) > 0 ? each : latest),
      sameRest(here, run, other) ?? cursor,
    )
  )
}
