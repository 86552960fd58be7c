/** Explains a protocol's violation beside its code, as steps that stop at the handlers which caused it. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { literal, withoutMarks } from '../../analysis/wording/marks.ts'
import { capital } from '../../analysis/wording/names.ts'
import type { Cursor } from '../../trace/cursor.ts'
import type { RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import type { Context } from '../context.ts'
import type { Cause, Explanation, ExplanationStep } from '../explanation.ts'
import type { Fault } from '../faults.ts'
import { bareResultOf, failureWords } from './failure-words.ts'
import { subjectOf, variablesOf } from './picture.ts'
import { failureFrom, rootsOfFailure } from './roots.ts'
import { sliceOf } from './slice.ts'
import { lossStops, stoppedMessages } from './stopped.ts'
import { faultStops, handlerStop, type Stop } from './stops.ts'
import { suspectsOf } from './suspects.ts'

const MOST_HANDLERS = 8

/** Prefers a whole instant to a position within it, which a link holds less reliably. */
function cursorAfter(trace: Trace, record: RecordIndex): Cursor {
  const whole = { time: trace.time(record), ordinal: -1 }
  return trace.prefix(whole) === record + 1 ? whole : trace.cursorAfter(record)
}

function causeOf({ at, sentence, anchors, machine, isFault, reason }: Stop, index: number): Cause {
  const kind = isFault ? 'change' : 'decision'
  return { number: index + 1, kind, at, sentence, records: anchors, machine, isFault, reason }
}

/** A restart tells what its node loses, so a start that does nothing else needs no step. */
const repeatsFault = ({ isFault, writes, drawn }: Stop, faults: readonly Stop[]): boolean =>
  !isFault &&
  writes.length > 0 &&
  drawn.length === 0 &&
  faults.some((fault) => writes.every((write) => fault.writes.includes(write)))

/** Returns undefined if the run has not noted what the invariant read. */
export function explainCounterexample(
  given: Context,
  status: InvariantStatus,
  named: readonly Fault[],
): Pick<Explanation, 'steps' | 'witness'> | undefined {
  // Only the same run without its faults shows what is usual. Other parameters may stand for other code.
  const context = given.faults.some(({ isChange }) => isChange)
    ? given
    : { ...given, baseline: null }
  const failure = failureFrom(context, status)
  if (!failure) return undefined
  const { trace } = context.run.model
  const { witness, last, evidence, stuck } = failure
  const roots = rootsOfFailure(context, failure)
  const slice = sliceOf(context.run.model, roots)
  const faults = named.filter(({ at }) => at <= witness)
  const bounds = { until: witness, most: MOST_HANDLERS, last, faults, stuck }
  const suspects = suspectsOf(context, slice, roots, bounds)
  const ofHandlers = suspects.map((suspect) => handlerStop(context, suspect))
  // A goal fails by what has not happened. Before a violation, lost messages get only the room that the handlers leave.
  const room = last ? MOST_HANDLERS - suspects.length : undefined
  const ofLosses = stoppedMessages(context, failure, faults, slice)
    .flatMap((each) => lossStops(context, each))
    .slice(0, room)
  const ofFaults = faultStops(context, faults, slice, ofHandlers)
  // A fault at a handler's last record follows that handler, unless the handler ends the story.
  const place = last ? -1 : ofHandlers.length
  const all = ofHandlers.toSpliced(place, 0, ...ofFaults, ...ofLosses).sort((a, b) => a.at - b.at)
  const show = subjectOf(context, failure, slice, suspects, all)
  const stops = all.filter((stop) => !repeatsFault(stop, ofFaults))
  const begin = Math.min(
    witness,
    ...(show.rounds?.needed ?? []),
    ...suspects.map(({ handler }) => handler.at),
    ...stops.map(({ at }) => at),
  )
  const until = { time: trace.time(witness), ordinal: -1 }
  const end = last ? cursorAfter(trace, Math.max(witness, ...stops.map(({ at }) => at))) : until
  const picture = {
    ...{ first: trace.cursorAfter(begin - 1), until, figures: ['sequence'], show, highlight: [] },
    variables: variablesOf(context, failure, suspects, stops),
  }
  const causes = stops.map(causeOf)
  const steps = stops.map(
    ({ at, sentence, isFault, lines, conditions }, i): ExplanationStep => ({
      kind: isFault ? (i === 0 ? 'change' : 'effect') : 'decision',
      ...{ title: withoutMarks(sentence).replace(/\.$/, ''), text: '', lines, conditions },
      picture: { ...picture, to: cursorAfter(trace, at) },
      causes: causes.slice(0, i + 1),
    }),
  )
  const words = failureWords(context, status, last !== undefined)
  const isPlain = bareResultOf(context, status) === 'False'
  const when = last ? 'At the violation,' : 'At the end of the run,'
  const own = last && steps.pop()
  const result: ExplanationStep = {
    kind: 'result',
    title:
      last && status.kind === 'liveness' ? `“${capital(status.label)}” is violated` : words.title,
    text: isPlain && evidence.comparison ? `${when} ${literal(evidence.comparison)}.` : words.text,
    lines: own?.lines ?? evidence.lines,
    conditions: own?.conditions,
    isAtEnd: !last,
    picture: { ...picture, to: end },
    causes,
  }
  return { steps: [...steps, result], witness }
}
