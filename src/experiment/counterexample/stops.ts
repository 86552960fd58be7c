/** Puts the handlers and the faults of a counterexample into words, and says what is drawn for each. */

import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { Addition } from '../../analysis/lesson/picture-mode.ts'
import { indexesOf } from '../../analysis/lesson/records.ts'
import { sentMessage } from '../../analysis/protocol/code-trace.ts'
import type { Write } from '../../analysis/protocol/dependencies.ts'
import {
  type Handler,
  handlerAt,
  handlersOf,
  lastRecordOf,
  timerOf,
} from '../../analysis/protocol/handlers.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { literal } from '../../analysis/wording/marks.ts'
import { distinctAscending } from '../../base/arithmetic.ts'
import { countWhile } from '../../base/search.ts'
import { isCallHandler } from '../../trace/calls.ts'
import { NONE, type RecordIndex } from '../../trace/record.ts'
import type { Trace } from '../../trace/trace.ts'
import { withRoundedFloats } from '../../trace/value-text.ts'
import type { Context } from '../context.ts'
import type { Fault } from '../faults.ts'
import { lossesAt, overwrittenBy } from './overwritten.ts'
import { type Effect, isWrite, recordOf, type Slice } from './slice.ts'
import type { Suspect } from './suspects.ts'
import { timersEndedBy, timersSetBy, timerWords } from './timers.ts'

/** A stop is one step of a counterexample: a handler, a fault, or a message that a fault stops. */
export interface Stop {
  /** The last record that its step shows. */
  readonly at: RecordIndex
  readonly sentence: string
  readonly machine: string | undefined
  readonly isFault: boolean
  /** The lines of the effects that the sentence names. */
  readonly lines: readonly number[]
  /** The lines of the tests that let those effects happen. */
  readonly conditions?: readonly number[]
  /** The reason that the handler has stated with `because`. */
  readonly reason?: string | undefined
  readonly writes: readonly Write[]
  /** The items that must be drawn. */
  readonly drawn: readonly RecordIndex[]
  /** The records on which the step's number may stand, the best first. */
  readonly anchors: readonly RecordIndex[]
  readonly mark?: Addition | undefined
}

const MOST_EFFECTS = 2
const MOST_LOSSES = 4
const FIELDS_MAX = 34

/** Names a message, with its fields if they are short. */
export function messageWords(trace: Trace, frames: readonly number[]): string {
  const messages = frames.flatMap((frame) => sentMessage(trace, frame) ?? [])
  const [fields = '', ...others] = new Set(messages.map((each) => withRoundedFloats(each.fields)))
  const isShown = fields !== '' && fields.length <= FIELDS_MAX && others.length === 0
  return `**${messages[0]?.name}**${isShown ? `(${literal(fields)})` : ''}`
}

const lineOf = (trace: Trace, effect: Effect): number =>
  isWrite(effect) ? effect.line : (sentMessage(trace, trace.entity(effect))?.line ?? 0)

export const lineWords = (lines: readonly number[]): string =>
  lines.length === 0
    ? ''
    : ` (${lines.length > 1 ? 'lines' : 'line'} ${joinWithAnd(lines.map(String))})`

/** Terms, counters and sequence numbers should rarely fall, so a fall is told with the old value. */
function writeWords(trace: Trace, write: Write): string {
  const old = write.valueType === 'number' ? overwrittenBy(trace, write) : undefined
  return old && Number(write.value) < Number(old.value)
    ? `sets its ${write.place} from ${withRoundedFloats(old.value)} down to ${withRoundedFloats(write.value)}`
    : write.predicate
}

function effectWords(trace: Trace, effect: Effect, { sends }: Handler): string {
  if (isWrite(effect)) return literal(writeWords(trace, effect))
  const fan = sends.filter((each) => lineOf(trace, each) === lineOf(trace, effect))
  const frames = fan.map((each) => trace.entity(each))
  const receivers = [
    ...new Set(frames.flatMap((frame) => sentMessage(trace, frame)?.receivers ?? [])),
  ]
  const to = receivers.length > 3 ? `${receivers.length} nodes` : joinWithAnd(receivers)
  return `sends ${messageWords(trace, frames)} to ${to}`
}

/** The effects that the sentence names: the most relevant ones, from different lines, in the order of the code. */
function namedEffects(trace: Trace, { handler, effects, role }: Suspect): Effect[] {
  const all = [
    ...effects,
    ...(effects.some(isWrite) ? [] : handler.writes),
    ...(effects.length > 0 ? [] : handler.sends),
    ...(role ? [role] : []),
  ]
  const keyOf = (effect: Effect): unknown =>
    isWrite(effect) ? `${effect.variable} ${effect.verb}` : lineOf(trace, effect)
  const order = handler.lines.split(',').map(Number)
  return all
    .filter((effect, i) => all.findIndex((each) => keyOf(each) === keyOf(effect)) === i)
    .filter((effect, i) => i < MOST_EFFECTS || effect === role)
    .sort((a, b) => order.indexOf(lineOf(trace, a)) - order.indexOf(lineOf(trace, b)))
}

function triggerWords(trace: Trace, { handler, others }: Suspect): string {
  if (handler.name === 'start') return 'At its start'
  if (isCallHandler(handler.name)) return `Asked for ${literal(handler.name)}`
  if (handler.message === NONE) return `On its **${timerOf(handler)}** timer`
  const frames = [...others, handler].map(({ message }) => message)
  const senders = new Set(frames.map((frame) => trace.nameOf(trace.parentOf(frame))))
  return `On ${messageWords(trace, frames)} from ${joinWithAnd([...senders].sort())}`
}

/** What a handler does, and in which lines. Its timers are named if it does nothing else, or if one leads to the failure. */
function deedsOf(
  { run: { model, summary } }: Context,
  { handler, timer }: Suspect,
  effects: readonly Effect[],
): { readonly deeds: string; readonly lines: number[] } {
  const { trace } = model
  const timers = timer ? [timer] : effects.length > 0 ? [] : timersSetBy(trace, handler)
  const words = [
    ...effects.map((each) => effectWords(trace, each, handler)),
    ...timerWords('sets', timers),
  ]
  const lines = [...effects.map((each) => lineOf(trace, each)), ...timers.map(({ line }) => line)]
  const failure = indexesOf(trace, 'protocolFailed').find((at) => trace.entity(at) === handler.host)
  if (summary.error && failure !== undefined && handlerAt(trace, failure) === handler) {
    words.push('stops with an error')
    lines.push(summary.error.line)
  }
  if (words.length === 0)
    return {
      deeds: timerWords('cancels', timersEndedBy(trace, handler))[0] ?? 'changes nothing',
      lines: handler.lines.split(',').map(Number).slice(-1),
    }
  const deeds =
    words.length > 2 || timers.length > 0
      ? joinWithAnd(words)
      : words.join(' and ').replace(/^((sets|sends) .* and )\2 /, '$1')
  return { deeds, lines: [...new Set(lines)] }
}

export function handlerStop(context: Context, suspect: Suspect): Stop {
  const { model } = context.run
  const { trace } = model
  const { handler, others } = suspect
  const effects = namedEffects(trace, suspect)
  const peers = others.filter(({ host }) => host !== handler.host).map(({ node }) => node)
  const executed = handler.lines.split(',').map(Number)
  const { deeds, lines } = deedsOf(context, suspect, effects)
  const likewise =
    peers.length > 0 ? ` So ${peers.length > 1 ? 'do' : 'does'} ${joinWithAnd(peers.sort())}.` : ''
  const received = [...others, handler].flatMap(
    ({ message }) => sentMessage(trace, message)?.record ?? [],
  )
  const sent = effects.filter((each) => !isWrite(each)).map(recordOf)
  const writes = effects.filter(isWrite)
  const write = suspect.effects.find(isWrite) ?? writes[0]
  const label = write?.label ?? (handler.message === NONE ? (timerOf(handler) ?? handler.name) : '')
  // A timer's mark comes before what it sends, unless it would take the place of an operation's bar.
  const isEarly = handler.message === NONE && !handler.writes.some(({ verb }) => verb === 'records')
  const place = isEarly ? handler.at : handler.end
  const tone =
    write?.verb === 'removes' ? 'loss' : write || isCallHandler(handler.name) ? 'plain' : 'timer'
  const tests = (effects.length > 0 ? effects : [handler.at]).flatMap(
    (each) => trace.notes?.dependencies?.conditions.get(each) ?? [],
  )
  const decision = model.work().decisions.findLast(({ at }) => at === handler.at)
  const why = decision ? ` ${handler.node} ${decision.act}, because ${decision.reason}.` : ''
  return {
    at: lastRecordOf(trace, handler),
    conditions: executed.filter((line) => tests.includes(line)),
    reason: decision?.reason,
    sentence: `${triggerWords(trace, suspect)}, ${handler.node} ${deeds}${lineWords(lines)}.${likewise}${why}`,
    machine: handler.node,
    isFault: false,
    lines,
    writes,
    drawn: [...received, ...sent],
    anchors: [...(label ? [place] : []), handler.at, ...sent, ...received],
    mark: label ? { at: place, host: handler.host, label, tone } : undefined,
  }
}

/** The values that a restart loses, those in the slice first. The others may matter by what then never happens. */
function lostIn(trace: Trace, fault: Fault, slice: Slice): Write[] {
  const weightOf = (write: Write): number => slice.get(write)?.weight ?? 0
  return lossesAt(trace, fault).sort((a, b) => weightOf(b) - weightOf(a))
}

function lossWords([first, ...others]: readonly Write[]): string {
  if (!first || others.length === 0) return first?.predicate ?? ''
  const names = [first, ...others].map(({ variable }) => variable)
  const more = names.length - MOST_LOSSES
  return `loses its ${joinWithAnd(more > 0 ? [...names.slice(0, MOST_LOSSES), `${more} more`] : names)}`
}

/** Variables that `init` does not assign have no write at a restart, but the crash has stated their loss. */
function statedLoss(model: LessonModel, { intervention, at }: Fault): string {
  if (intervention.action !== 'reboot') return ''
  const { trace } = model
  const crash = indexesOf(trace, 'crash').findLast(
    (each) => each <= at && trace.entity(each) === trace.entity(at),
  )
  const loss = model.work().decisions.find((each) => each.at === crash)
  return loss ? ` It ${loss.act}, because ${loss.reason}.` : ''
}

/** What a restarted node does at its start, if that is in the slice and has no stop of its own. */
function startStop(
  context: Context,
  fault: Fault,
  slice: Slice,
  others: readonly Stop[],
): Stop | undefined {
  if (fault.intervention.action !== 'reboot') return undefined
  const { trace } = context.run.model
  const start = handlersOf(trace).find(({ at }) => at >= fault.at)
  if (start?.name !== 'start' || start.host !== fault.node?.host) return undefined
  if (others.some(({ at }) => at === lastRecordOf(trace, start))) return undefined
  const writes = start.writes.filter((write) => write.verb !== 'loses' && slice.has(write))
  const effects = [
    ...start.sends.filter((each) => slice.has(each)).slice(0, 1),
    ...writes.toReversed(),
  ]
  if (effects.length === 0) return undefined
  const handler = { ...start, writes }
  return handlerStop(context, { handler, effects, others: [], role: undefined, timer: undefined })
}

/** A fault on a message is told after the whole handler that sends it. */
function toldAt(trace: Trace, { item, intervention, at }: Fault): RecordIndex {
  const sender =
    item?.type === 'message' && intervention.action !== 'stall' && handlerAt(trace, item.at)
  return sender ? Math.max(at, lastRecordOf(trace, sender)) : at
}

/** Equal faults share one stop, at the last of them, unless another stop lies between them. */
export function faultStops(
  context: Context,
  faults: readonly Fault[],
  slice: Slice,
  between: readonly Stop[],
): Stop[] {
  const { model } = context.run
  const { trace } = model
  const placeOf = (fault: Fault): string => {
    // Each restart has its own losses.
    if (lossesAt(trace, fault).length > 0) return `${fault.at}`
    const other = faults.findLast(({ label, at }) => at < fault.at && label !== fault.label)
    return `${fault.label} ${other?.at} ${countWhile(between, ({ at }) => at < fault.at)}`
  }
  return [...new Set(faults.map(placeOf))].map((place) => {
    const equal = faults.filter((fault) => placeOf(fault) === place)
    const fault = equal.at(-1) as Fault
    const times = ['', '', ' twice'][equal.length] ?? ` ${equal.length} times`
    const lost = lostIn(trace, fault, slice)
    const writes = lost.slice(0, MOST_LOSSES)
    const lines = distinctAscending(writes.map(({ line }) => line))
    const start = writes[0] && handlerAt(trace, writes[0].record)
    const loses = start ? ` It ${lossWords(lost)}${lineWords(lines)}.` : statedLoss(model, fault)
    const then = startStop(context, fault, slice, between)
    const drawn = fault.item
      ? [fault.item.at]
      : fault.drawn.flatMap((each) => sentMessage(trace, trace.entity(each))?.record ?? each)
    return {
      at: then?.at ?? (start ? lastRecordOf(trace, start) : toldAt(trace, fault)),
      sentence: fault.label.replace(/\.$/, `${times}.`) + loses + (then ? ` ${then.sentence}` : ''),
      machine: fault.node && trace.nameOf(fault.node.host),
      isFault: true,
      lines: [...lines, ...(then?.lines ?? [])],
      writes: [...writes, ...(then?.writes ?? [])],
      drawn: [...drawn, ...(then?.drawn ?? [])],
      anchors: fault.drawn,
    }
  })
}
