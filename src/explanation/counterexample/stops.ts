/** Puts the handlers and the faults of a counterexample into words, and says what is drawn for each. */

import type { LessonModel } from '../../analysis/lesson/model.ts'
import type { Addition } from '../../analysis/lesson/picture-mode.ts'
import { indexesOf } from '../../analysis/lesson/records.ts'
import { type StepCode, sentMessage } from '../../analysis/protocol/code-trace.ts'
import type { Write } from '../../analysis/protocol/dependencies.ts'
import { handlerAt, lastRecordOf, timerOf } from '../../analysis/protocol/handlers.ts'
import { unsentBy } from '../../analysis/protocol/unsent-copies.ts'
import { joinWithAnd } from '../../analysis/wording/describe-intervention.ts'
import { literal } from '../../analysis/wording/marks.ts'
import { distinctAscending } from '../../base/arithmetic.ts'
import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { isCallHandler } from '../../simulation/trace/calls.ts'
import type { Unsent } from '../../simulation/trace/dependencies.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { withRoundedFloats } from '../../simulation/trace/value-text.ts'
import type { Context } from '../context.ts'
import type { Fault } from '../faults.ts'
import { messageName } from '../sentences.ts'
import type { Link } from './chain.ts'
import { type Effect, isWrite, readsOf, recordOf } from './effects.ts'
import { lossesAt, overwrittenBy } from './overwritten.ts'
import { crashedIn, idleTests, restartOf, silenceWords } from './silence.ts'
import { timersEndedBy, timersSetBy, timerWords } from './timers.ts'

/** A stop is one step of a counterexample: a handler, a fault, or a message that a fault stops. */
export interface Stop extends StepCode {
  /** The last record that its step shows. */
  readonly at: RecordIndex
  readonly sentence: string
  readonly machine: string | undefined
  readonly isFault: boolean
  readonly lines: readonly number[]
  /** The reason that the handler has stated with `because`. */
  readonly reason?: string | undefined
  readonly writes: readonly Write[]
  /** The items that must be drawn. */
  readonly drawn: readonly RecordIndex[]
  /** The records on which the step's number may stand, the best first. */
  readonly anchors: readonly RecordIndex[]
  readonly mark?: Addition | undefined
}

const MOST_LOSSES = 4
const FIELDS_MAX = 34
const MOST_ENTRIES = 4
/** Splits a predicate around what it enters, as in `adds S1 to its votes` or `sets its answers[R1] to 0`. */
const ENTRY = /^(adds |sets its )(.*?)( to .*)$/

/** Names equal messages, with their fields if those are short. */
function namedMessages(messages: readonly Pick<Unsent, 'name' | 'fields'>[]): string {
  const [fields = '', ...others] = new Set(messages.map((each) => withRoundedFloats(each.fields)))
  const isShown = fields !== '' && fields.length <= FIELDS_MAX && others.length === 0
  return `**${messages[0]?.name}**${isShown ? `(${literal(fields)})` : ''}`
}

export const messageWords = (trace: Trace, frames: readonly number[]): string =>
  namedMessages(frames.flatMap((frame) => sentMessage(trace, frame) ?? []))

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

/** Names with a write those of the same line in the votes that share its step, and in the earlier turns of its loop. */
function entryWords(trace: Trace, write: Write, { votes, effects }: Link): string {
  const turns = effects.filter(isWrite).filter(({ place }) => place === write.place)
  const alike = [...votes.flatMap(({ writes }) => writes), ...(write.verb === 'adds' ? turns : [])]
    .filter(({ line, variable }) => line === write.line && variable === write.variable)
    .filter((each) => each !== write && each.verb === write.verb)
  if (alike.length === 0) return writeWords(trace, write)
  const parts = [...alike, write].map(({ predicate }) => {
    const [, verb, entry = '', rest] = ENTRY.exec(predicate) ?? []
    return { frame: verb ? `${verb}\n${rest}` : predicate, entry }
  })
  const phrases = [...groupBy(parts, ({ frame }) => frame)].map(([frame, its]) => {
    const entries = its.map(({ entry }) => entry)
    const more = entries.length - MOST_ENTRIES
    const named = more > 1 ? [...entries.slice(-MOST_ENTRIES), `${more} more`] : entries
    return frame.split('\n').join(joinWithAnd(named))
  })
  return joinWithAnd(phrases)
}

function effectWords(trace: Trace, effect: Effect, link: Link): string {
  if (isWrite(effect)) return literal(entryWords(trace, effect, link))
  const fan = link.handler.sends.filter((each) => lineOf(trace, each) === lineOf(trace, effect))
  const frames = fan.map((each) => trace.entity(each))
  const receivers = [
    ...new Set(frames.flatMap((frame) => sentMessage(trace, frame)?.receivers ?? [])),
  ]
  const to = receivers.length > 3 ? `${receivers.length} nodes` : joinWithAnd(receivers)
  return `sends ${messageWords(trace, frames)} to ${to}`
}

/** The effects that the sentence names, in the order of the code. A loop's are named by the last of each kind. */
function namedEffects(trace: Trace, { handler, effects }: Link): Effect[] {
  const keyOf = (effect: Effect): string =>
    `${lineOf(trace, effect)} ${isWrite(effect) ? effect.place + effect.verb : ''}`
  const order = handler.lines.split(',').map(Number)
  return [...new Map(effects.map((effect) => [keyOf(effect), effect])).values()].sort(
    (a, b) => order.indexOf(lineOf(trace, a)) - order.indexOf(lineOf(trace, b)),
  )
}

function triggerWords(trace: Trace, { handler, votes }: Link): string {
  if (handler.name === 'start') return 'At its start'
  if (isCallHandler(handler.name)) return `Asked for ${literal(handler.name)}`
  if (handler.message === NONE) return `On its **${timerOf(handler)}** timer`
  const frames = [...votes, handler].map(({ message }) => message)
  const senders = new Set(frames.map((frame) => trace.nameOf(trace.parentOf(frame))))
  return `On ${messageWords(trace, frames)} from ${joinWithAnd([...senders])}`
}

/** No line is at work where nothing changes, so the sentence cites the tests, unless its guards follow. */
function withoutDeeds(trace: Trace, { handler, guards }: Link): ReturnType<typeof deedsOf> {
  const [cancels] = timerWords('cancels', timersEndedBy(trace, handler))
  const tests = idleTests(trace, handler)
  if (!cancels && guards.length > 0) return { deeds: 'changes nothing', lines: [] }
  if (!cancels && tests.length > 0)
    return { deeds: `changes nothing after its test${tests.length > 1 ? 's' : ''}`, lines: tests }
  return {
    deeds: cancels ?? 'changes nothing',
    lines: handler.lines.split(',').map(Number).slice(-1),
  }
}

/** What a handler does, and in which lines. Its timers are named if it does nothing else, or if one leads to the failure. */
function deedsOf(
  { run: { model, summary } }: Context,
  link: Link,
  effects: readonly Effect[],
): { readonly deeds: string; readonly lines: number[] } {
  const { trace } = model
  const { handler, timers: awaited } = link
  const timers = awaited.length + effects.length > 0 ? awaited : timersSetBy(trace, handler)
  const order = handler.lines.split(',').map(Number)
  const placeOf = ({ lines }: { lines: number[] }): number => order.indexOf(lines[0] ?? 0)
  const acts = [
    ...effects.map((each) => ({
      text: effectWords(trace, each, link),
      lines: [lineOf(trace, each)],
    })),
    ...timerWords('sets', timers).map((text) => ({ text, lines: timers.map(({ line }) => line) })),
  ].sort((a, b) => placeOf(a) - placeOf(b))
  const words = acts.map(({ text }) => text)
  const lines = acts.flatMap((act) => act.lines)
  const failure = indexesOf(trace, 'protocolFailed').find((at) => trace.entity(at) === handler.host)
  if (summary.error && failure !== undefined && handlerAt(trace, failure) === handler) {
    words.push('stops with an error')
    lines.push(summary.error.line)
  }
  if (words.length === 0) return withoutDeeds(trace, link)
  const deeds =
    words.length > 2 || timers.length > 0
      ? joinWithAnd(words)
      : words.join(' and ').replace(/^((sets|sends) .* and )\2 /, '$1')
  return { deeds, lines: [...new Set(lines)] }
}

export function handlerStop(context: Context, link: Link): Stop {
  const { model } = context.run
  const { trace } = model
  const { handler, votes, guards, lateTimers = [] } = link
  const effects = namedEffects(trace, link)
  const executed = handler.lines.split(',').map(Number)
  const { deeds, lines } = deedsOf(context, link, effects)
  const received = [...votes, handler].flatMap(
    ({ message }) => sentMessage(trace, message)?.record ?? [],
  )
  const sent = effects.filter((each) => !isWrite(each)).map(recordOf)
  const writes = effects.filter(isWrite)
  const write = writes.at(-1)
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
  const late = timerWords('delays', lateTimers).map(
    (words) => ` Its slow clock ${words}, and the run fails first.`,
  )
  // A handler whose writes have no part in the failure is told by its silence alone.
  const hasWritten = handler.writes.length > 0 || handler.name === 'start'
  const isOnlySilent = guards.length > 0 && effects.length + link.timers.length === 0 && hasWritten
  const act = isOnlySilent
    ? silenceWords(guards)
    : `${deeds}${lineWords(lines)}.${guards[0] ? ` It ${silenceWords(guards)}` : ''}`
  const guarding = guards.map(({ line }) => line)
  return {
    at: lastRecordOf(trace, handler),
    handler: handler.at,
    conditions: [...new Set([...executed.filter((line) => tests.includes(line)), ...guarding])],
    reason: decision?.reason,
    sentence: `${triggerWords(trace, link)}, ${handler.node} ${act}${late.join('')}${why}`,
    machine: handler.node,
    isFault: false,
    lines: isOnlySilent || lines.length === 0 ? guarding : lines,
    writes,
    drawn: [...received, ...sent],
    anchors: [...(label ? [place] : []), handler.at, ...sent, ...received],
    mark: label ? { at: place, host: handler.host, label, tone } : undefined,
  }
}

/** The values that a restart loses, those in the chain first. The others may matter by what then never happens. */
function lostIn(
  trace: Trace,
  fault: Fault,
  start: Link | undefined,
): { named: Write[]; more: number } {
  const all = lossesAt(trace, fault)
  const read = all.filter((write) => start?.effects.includes(write))
  const named = [...new Set([...read, ...all])].slice(0, Math.max(read.length, MOST_LOSSES))
  return { named, more: all.length - named.length }
}

function lossWords(named: readonly Write[], more: number): string {
  if (named.length === 1) return named[0]?.predicate ?? ''
  const names = named.map(({ variable }) => variable)
  return `loses its ${joinWithAnd(more > 0 ? [...names, `${more} more`] : names)}`
}

/** Names the durable variables that the chain writes before a restart, and reads after it. */
function keptWords(model: LessonModel, fault: Fault, chain: readonly Link[]): string {
  const start = restartOf(model.trace, fault)
  const kept = start && model.trace.notes?.dependencies?.kept.get(start.at)
  const names = chain
    .filter(({ handler }) => handler.host === start?.host && handler.at >= start.at)
    .flatMap(({ handler, effects, guards }) => [
      ...(effects.length > 0 ? effects : [handler.at]).flatMap((each) => readsOf(model, each)),
      ...guards.flatMap(({ reads }) => reads),
    ])
    .filter(({ record, variable }) => record < fault.at && kept?.has(variable))
    .map(({ variable }) => variable)
  return names.length > 0 ? ` It keeps its ${joinWithAnd([...new Set(names)])}.` : ''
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

/** The link of the handler with which a node restarts. */
export function restartLink(trace: Trace, fault: Fault, chain: readonly Link[]): Link | undefined {
  const start = restartOf(trace, fault)
  return chain.find(({ handler }) => handler === start)
}

/** What a restarted node does at its start, besides losing values, if that has no stop of its own. */
function startStop(context: Context, link: Link, others: readonly Stop[]): Stop | undefined {
  const { handler, timers, guards } = link
  const { trace } = context.run.model
  if (others.some(({ at }) => at === lastRecordOf(trace, handler))) return undefined
  const effects = link.effects.filter((each) => !isWrite(each) || each.verb !== 'loses')
  const told = [...effects, ...timers, ...guards, ...idleTests(trace, handler)]
  if (told.length === 0) return undefined
  const writes = effects.filter(isWrite)
  return handlerStop(context, { ...link, handler: { ...handler, writes }, effects })
}

/** A fault on a message is told after the whole handler that sends it. */
function toldAt(trace: Trace, { item, intervention, at }: Fault): RecordIndex {
  const sender =
    item?.type === 'message' && intervention.action !== 'stall' && handlerAt(trace, item.at)
  return sender ? Math.max(at, lastRecordOf(trace, sender)) : at
}

/** A fault's sentence names its messages as the diagram does. Beside the code, they are named as in the other steps. */
function faultWords({ trace, unfolded }: LessonModel, fault: Fault): string {
  const sends = crashedIn(trace, fault)?.sends ?? []
  const names = [
    ...unfolded.all
      .filter((item) => item === fault.item || sends.includes(item.at))
      .map((item) => ({ ...item, message: sentMessage(trace, item.entity) })),
    ...unsentBy(trace, fault.record).map((copies) => ({
      ...copies,
      message: trace.notes?.dependencies?.unsent.get(copies.at),
    })),
  ]
  return fault.label.replace(/\*\*.+?\*\*/g, (name) => {
    const messages = names.flatMap((each) => (messageName(each) === name && each.message) || [])
    return messages.length > 0 ? namedMessages(messages) : name
  })
}

/** Equal faults share one stop, at the last of them, unless another stop lies between them. */
export function faultStops(
  context: Context,
  faults: readonly Fault[],
  chain: readonly Link[],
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
    const restart = restartLink(trace, fault, chain)
    const { named: writes, more } = lostIn(trace, fault, restart)
    const lines = distinctAscending(writes.map(({ line }) => line))
    const start = writes[0] && handlerAt(trace, writes[0].record)
    const loses = start
      ? ` It ${lossWords(writes, more)}${lineWords(lines)}.${keptWords(model, fault, chain)}`
      : statedLoss(model, fault)
    const then = restart && startStop(context, restart, between)
    // A crash between sends also needs the marks of the copies that have not left.
    const drawn =
      fault.item && fault.intervention.action !== 'crash-before'
        ? [fault.item.at]
        : fault.drawn.flatMap((each) => sentMessage(trace, trace.entity(each))?.record ?? each)
    const unsent = distinctAscending(
      unsentBy(trace, fault.record).flatMap(
        ({ at }) => trace.notes?.dependencies?.unsent.get(at)?.line ?? [],
      ),
    )
    const label = faultWords(model, fault).replace(/\.$/, `${times}${lineWords(unsent)}.`)
    return {
      handler: then?.handler ?? (start ?? crashedIn(trace, fault))?.at,
      conditions: then?.conditions,
      at: then?.at ?? (start ? lastRecordOf(trace, start) : toldAt(trace, fault)),
      sentence: label + loses + (then ? ` ${then.sentence}` : ''),
      machine: fault.node && trace.nameOf(fault.node.host),
      isFault: true,
      lines: [...unsent, ...lines, ...(then?.lines ?? [])],
      writes: [...writes, ...(then?.writes ?? [])],
      drawn: [...drawn, ...(then?.drawn ?? [])],
      anchors: fault.drawn,
    }
  })
}
