/** Explains a protocol's violation beside its code, as steps that stop at the handlers which caused it. */
import type { InvariantStatus } from '../../analysis/invariants.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Context } from '../context.ts'
import type { Cause, Explanation, ExplanationPicture, ExplanationStep } from '../explanation.ts'
import type { Fault } from '../faults.ts'
import { chainOf, type Link } from './chain.ts'
import { resultWords } from './failure-words.ts'
import { subjectOf, variablesOf } from './picture.ts'
import { type Failure, failureFrom, rootsOfFailure } from './roots.ts'
import { silentRoots } from './silence.ts'
import { lossStops, stoppedMessages } from './stopped.ts'
import { faultStops, handlerStop, restartLink, type Stop } from './stops.ts'
import { timersSetBy } from './timers.ts'

/** A chain with more handlers is folded. */
const LONGEST_UNFOLDED = 16
/** A folded chain lists so many handlers at its end. A diagram of its earlier part draws as many at a time. */
const HANDLERS_AT_A_TIME = 12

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

interface Stops {
  /** In the order of the run. */
  readonly all: readonly Stop[]
  /** The earlier handlers of a long chain. Faults and the messages that they stop are never folded. */
  readonly folded: readonly Stop[]
}

/** A long chain lists its end and its roots. Of roots in which one node runs the same lines, it lists the first and the last. */
function listedLinks(links: readonly Link[]): Set<Link | undefined> {
  if (links.length <= LONGEST_UNFOLDED) return new Set(links)
  const roots = links.filter(({ distance }) => distance === 0)
  const alike = groupBy(roots, ({ handler }) => `${handler.node} ${handler.lines}`)
  return new Set([
    ...[...alike.values()].flatMap((each) => [each[0], each.at(-1)]),
    ...links.slice(-HANDLERS_AT_A_TIME),
  ])
}

/** A slow clock can cause a failure by a timer that has not fired yet. Nothing reads that timer, so no chain has it. */
function withLateTimers(
  trace: Trace,
  link: Link,
  faults: readonly Fault[],
  witness: RecordIndex,
): Link {
  const isSlow = faults.some(
    ({ intervention: { action, target, amount = 0 } }) =>
      action === 'drift' && amount < 0 && target === link.handler.node,
  )
  const lateTimers = timersSetBy(trace, link.handler).filter(({ to }) => isSlow && to > witness)
  return { ...link, lateTimers, timers: [...new Set([...link.timers, ...lateTimers])] }
}

function stopsOf(context: Context, failure: Failure, named: readonly Fault[]): Stops {
  const { model } = context.run
  const { witness, last } = failure
  const needed = named.filter(({ at }) => at <= witness)
  const roots = rootsOfFailure(context, failure)
  const silent = silentRoots(model.trace, failure, roots, needed)
  const chain = chainOf(model, [...roots, ...silent]).map((link) =>
    withLateTimers(model.trace, link, needed, witness),
  )
  // A restart that is a link of the chain is told even if the run would fail without it.
  const faults = context.faults.filter(
    (fault) => needed.includes(fault) || restartLink(model.trace, fault, chain),
  )
  const restarts = faults.map((fault) => restartLink(model.trace, fault, chain))
  const links = chain.filter((link) => link.handler === last || !restarts.includes(link))
  const ofHandlers = links.map((link) => handlerStop(context, link))
  const listed = listedLinks(links)
  const ofLosses = stoppedMessages(context, failure, faults, chain).flatMap((losses) =>
    lossStops(context, losses),
  )
  const ofFaults = faultStops(context, faults, chain, ofHandlers)
  // A fault at a handler's last record follows that handler, unless the handler ends the story.
  const place = last ? -1 : ofHandlers.length
  return {
    all: ofHandlers
      .toSpliced(place, 0, ...ofFaults, ...ofLosses)
      .sort((a, b) => a.at - b.at)
      .filter((stop) => !repeatsFault(stop, ofFaults)),
    folded: ofHandlers.filter((_, i) => !listed.has(links[i])),
  }
}

type Picture = Omit<ExplanationPicture, 'to'> & { readonly until: Cursor }

/** Draws some of the stops, up to the failure's witness. */
function pictureOf(context: Context, failure: Failure, stops: readonly Stop[]): Picture {
  const { trace } = context.run.model
  const show = subjectOf(context, failure, stops)
  const begin = Math.min(
    failure.witness,
    ...(show.rounds?.needed ?? []),
    ...stops.map(({ at }) => at),
  )
  return {
    first: trace.cursorAfter(begin - 1),
    until: { time: trace.time(failure.witness), ordinal: -1 },
    ...{ figures: ['sequence'], show, highlight: [] },
    variables: variablesOf(context, failure, stops),
  }
}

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
  const { witness, last, evidence } = failure
  const { all, folded } = stopsOf(context, failure, named)
  const causes = all.map((stop, i) => ({ ...causeOf(stop, i), isFolded: folded.includes(stop) }))
  const pictureUpTo = (end: RecordIndex, stops: readonly Stop[]): Picture => ({
    ...pictureOf(context, { ...failure, witness: end }, stops),
    causes: stops.map((stop) => causes[all.indexOf(stop)] as Cause),
  })
  const picture = pictureUpTo(
    witness,
    all.filter((stop) => !folded.includes(stop)),
  )
  const earlierPictures = new Map<Stop, Picture>()
  for (let end = folded.length; end > 0; end -= HANDLERS_AT_A_TIME) {
    const stops = folded.slice(Math.max(0, end - HANDLERS_AT_A_TIME), end)
    const earlier = pictureUpTo((stops.at(-1) as Stop).at, stops)
    for (const stop of stops) earlierPictures.set(stop, earlier)
  }
  const steps = all.map((stop, i): ExplanationStep => {
    const { at, sentence, isFault, handler, lines, conditions } = stop
    return {
      kind: isFault ? (i === 0 ? 'change' : 'effect') : 'decision',
      ...{ title: withoutMarks(sentence).replace(/\.$/, ''), text: '', handler, lines, conditions },
      picture: { ...(earlierPictures.get(stop) ?? picture), to: cursorAfter(trace, at) },
      causes: causes.slice(0, i + 1),
    }
  })
  const own = last && steps.pop()
  const to = last ? cursorAfter(trace, Math.max(witness, all.at(-1)?.at ?? 0)) : picture.until
  const result: ExplanationStep = {
    kind: 'result',
    ...resultWords(context, failure),
    handler: own?.handler,
    lines: own?.lines ?? evidence.lines,
    conditions: own?.conditions,
    isAtEnd: !last,
    picture: { ...picture, to },
    causes,
  }
  return { steps: [...steps, result], witness }
}
