/** A few sentences on what happens to a message. None tells anything that follows its record. */
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { resultWords } from '../../simulation/trace/send-results.ts'
import type { LessonModel } from '../lesson/model.ts'
import { PacketFields } from '../lesson/packet-fields.ts'
import { firstOf, hostOf, ofKind, transmissionsOf } from '../lesson/packets.ts'
import { byRecord } from '../lesson/sorted.ts'
import { machineName } from '../lesson/work.ts'
import { IGNORED } from '../wording/frame-fates.ts'
import { count, shortTime } from '../wording/numbers.ts'
import { type Clause, wordsOf } from './clauses.ts'
import { shortName } from './message-chart.ts'
import { frameType, isRelayed } from './message-exchange.ts'
import type { Hop } from './message-hops.ts'
import type { Journey } from './message-journey.ts'
import { durationOf, hasCollided, type Step } from './message-steps.ts'

/** The lesson on what a lost message means to its sender. */
export const ABOUT_LOSS = 'lost-reply'

const sentence = (at: RecordIndex, text: string): Clause => ({ at, host: '', say: () => text })

const CONTROLS: Readonly<Record<string, string>> = {
  suspend: 'suspends',
  resume: 'resumes',
  destroy: 'destroys',
  query: 'looks up',
}

/** What a kernel does by sending a frame that only helps the message along. */
const HELPERS: Readonly<Record<string, string>> = {
  SEND: 'has no reply yet, and repeats its request',
  CALL: 'has no reply yet, and repeats its request',
  LOCATE: 'must find the server before the call, and broadcasts LOCATE',
  HEREIS: 'answers with HEREIS',
  NEXT: 'has the first fragment, and asks for the next',
  'MOVE-FROM': 'asks for the data with MOVE-FROM',
  DATA: 'sends the data in DATA frames',
  'MOVE-ACK': 'reports with MOVE-ACK what has arrived',
}

/** What a kernel does by repeating a frame of a move. */
const REPEATS: Readonly<Record<string, string>> = {
  'MOVE-FROM': 'asks again, because data is missing',
  DATA: 'sends data again',
}

function lossWords(lost: string, who: string, form: Parameters<Clause['say']>[1]): string {
  if (lost === 'host down') return `is lost, because ${who} ${form('is', 'are')} down`
  if (lost === 'cut off') return `cannot reach ${who}, which ${form('is', 'are')} cut off`
  if (lost === 'overrun') return `is dropped, because ${who} ${form('has', 'have')} no free buffer`
  return `is ${lost} on its way to ${who}`
}

/** Why a kernel that has read a frame delivers nothing. */
const REFUSALS: ReadonlyMap<number, string> = new Map([
  [Kind.duplicate, 'recognises a duplicate, and does not deliver it again'],
  [Kind.duplicateReply, 'already has this reply, and discards the copy'],
  [Kind.aliensFull, 'has no room for the message, and drops it'],
  [Kind.putOffFrozen, 'drops the message, because its receiver is frozen'],
])

function refusalWords({ trace }: LessonModel, record: RecordIndex): string | undefined {
  if (trace.kind(record) !== Kind.ignored) return REFUSALS.get(trace.kind(record))
  const reason = trace.field(record, 'ignored', 'reason')
  // A gateway reads frames that are not for it, and relays them.
  return reason === 'notMine' ? undefined : `discards the frame, because ${IGNORED[reason]}`
}

function fateClauses(model: LessonModel, hop: Hop, { isToGroup }: Journey): Clause[] {
  const { trace } = model
  const { frame, arrivals, end, isOwn, isOfMove } = hop
  const subject = isOwn ? 'The frame' : `${isOfMove ? 'A' : 'The'} ${frameType(trace, frame)} frame`
  const collisions = transmissionsOf(trace, frame)
    .filter((at) => hasCollided(trace, at))
    .map((at) => trace.closeOf(at))
  const refusals = (isOwn ? trace.recordsOf(frame) : []).flatMap((record): Clause[] => {
    const words = refusalWords(model, record)
    const arrival = words && arrivals.find(({ at, lost }) => !lost && at === trace.cause(record))
    const say: Clause['say'] = (who, form) =>
      `${form(`${who}’s`, `On ${who}, each`)} kernel ${words}.`
    return arrival ? [{ at: arrival.at, host: machineName(model, arrival.to), say }] : []
  })
  const losses = arrivals.flatMap(({ to, at, lost, isLostAtSender }): Clause[] =>
    lost
      ? [
          {
            at,
            host: machineName(model, to),
            say: (who, form) =>
              `${subject} ${isLostAtSender ? `for ${who} is lost in its sender’s crash` : lossWords(lost, who, form)}.`,
          },
        ]
      : [],
  )
  if (arrivals.length === 0) losses.push(sentence(end, `${subject} reaches no receiver.`))
  return [
    ...collisions.slice(0, 1).map((at) => sentence(at, `${subject} collides with another.`)),
    ...collisions
      .slice(1)
      .slice(-1)
      .map((at) => sentence(at, `${subject} has now collided ${collisions.length} times.`)),
    ...losses.map((loss) => (isToGroup || isOfMove ? loss : { ...loss, lesson: ABOUT_LOSS })),
    ...refusals,
  ]
}

function sendingClauses(model: LessonModel, { hops, message }: Journey): Clause[] {
  const { trace } = model
  const [own, moved] = [new Set<string>(), new Set<string>()]
  return hops.flatMap(({ at, frame, from, isOwn, isOfMove }) => {
    const [machine, type] = [machineName(model, from), frameType(trace, frame)]
    const says = (words: string): Clause => sentence(at, `${machine}’s kernel ${words}.`)
    if (isRelayed(trace, frame))
      return sentence(at, `${machine} relays the frame to the next network.`)
    const fields = new PacketFields(model, trace.field(at, 'packetOut', 'contents'))
    const key = `${type} ${fields.number('move')} ${type === 'MOVE-FROM' || fields.number('offset')}`
    const isRepeat = (isOwn ? own : moved).has(key)
    if (isOfMove) moved.add(key)
    if (!isOwn) return says((isRepeat && REPEATS[type]) || (HELPERS[type] ?? `sends ${type}`))
    if (type === 'FORWARD') return says('tells the client’s kernel where to send the request')
    if (message.original || isRepeat)
      return says(
        message.call === 'Reply' ? 'sends its saved reply again' : 'sends the frame again',
      )
    own.add(key)
    return own.size > 1 ? says('sends the rest of the message, one frame at a time') : []
  })
}

type Namer = (process: EntityId) => string

/** Of several moves, only the first call, any failure and the total are told. */
function moveClauses(
  { trace }: LessonModel,
  { message: { moves } }: Journey,
  who: Namer,
): Clause[] {
  const [first, last] = [moves[0], moves.at(-1)]
  if (!first || !last) return []
  const { at, call, server } = first
  const closes = moves.flatMap(({ end }) => (end === NONE ? [] : trace.read(end, 'moveClose')))
  const bytes = closes.reduce((sum, each) => sum + each.bytes, 0)
  const frames = moves
    .flatMap((move) => move.frames)
    .filter((frame) => frameType(trace, frame) === 'DATA' && !isRelayed(trace, frame))
  const calls = moves.length > 1 ? `${count(moves.length, 'call')} have` : `${call} has`
  const way = frames.length > 0 ? `, in ${count(frames.length, 'DATA frame')}` : ''
  return [
    sentence(
      at,
      `${who(server)} calls ${call} for ${count(trace.field(at, 'moveOpen', 'bytes'), 'byte')}.`,
    ),
    ...closes.flatMap(({ index, result }) =>
      ['done', 'crashed', 'destroyed'].includes(result)
        ? []
        : sentence(index, `${call} fails: ${resultWords(result)}.`),
    ),
    ...(closes.at(-1)?.result === 'done'
      ? [sentence(last.end, `${calls} copied ${count(bytes, 'byte')}${way}.`)]
      : []),
  ]
}

function endClauses(
  model: LessonModel,
  { message, end, hasEnded, hops }: Journey,
  who: Namer,
): Clause[] {
  const { trace } = model
  const { deliveries, exchange, call } = message
  const taken = deliveries.filter((each) => each.taken !== NONE)
  const [first] = taken
  if (!first) {
    const failures = ofKind(trace, exchange, Kind.sendClose).flatMap((at) => {
      const result = trace.field(at, 'sendClose', 'result')
      if (result === 'replied' || result === 'crashed') return []
      return sentence(
        at,
        result === 'destroyed'
          ? `${who(exchange)} is destroyed.`
          : `The Send fails: ${resultWords(result)}.`,
      )
    })
    const kept = deliveries.map(({ arrived, process }) =>
      sentence(arrived, `The kernel queues it for ${who(process)}.`),
    )
    // The loss of a reply's frame is told already, and the client may yet get another reply.
    const isFinal = call !== 'Reply' || hops.every(({ isOfMove }) => isOfMove)
    const isLost = hasEnded && isFinal && kept.length === 0 && !message.original
    return [
      ...kept,
      ...failures,
      ...(isLost ? [sentence(end, 'The message is not delivered.')] : []),
    ]
  }
  const [at, members] = [
    Math.min(end, Math.max(...taken.map((each) => each.taken))),
    new Set(taken.map(({ process }) => process)).size,
  ]
  if (trace.kind(at) === Kind.controlled) {
    const verb = CONTROLS[trace.field(at, 'controlled', 'operation')]
    // A total would also count a program's helper processes, which the user has not seen.
    const kernels = new Set(taken.map(({ process }) => hostOf(trace, process))).size
    const text =
      kernels > 1
        ? `Each of the ${kernels} kernels ${verb} its own members.`
        : `The kernel ${verb} ${members > 1 ? `its ${members} members` : who(first.process)}.`
    return [sentence(at, text)]
  }
  if (members > 1) return [sentence(at, `By now, ${count(members, 'member')} have received it.`)]
  return [
    sentence(at, `${who(first.process)} receives the ${call === 'Reply' ? 'reply' : 'request'}.`),
  ]
}

export function messageClauses(model: LessonModel, journey: Journey): Clause[] {
  const { trace, outages } = model
  const { message, called, hops, path, places } = journey
  const { sender, exchange, call, original } = message
  const who = (process: EntityId): string => {
    const machine = machineName(model, hostOf(trace, process))
    return trace.typeOf(process) === EntityType.process
      ? `${machine}’s process “${shortName(trace, process)}”`
      : `${machine}’s kernel`
  }
  const isControl = firstOf(trace, exchange, Kind.controlAsked) !== NONE
  const opening = isControl ? (call === 'Send' ? 'calls its kernel' : 'replies') : `calls ${call}`
  const isInside = (at: RecordIndex): boolean => journey.at <= at && at <= journey.end
  const longestWait = (awaited: Step['awaits']): Step[] =>
    path
      .filter(({ awaits }) => awaits === awaited)
      .sort((a, b) => durationOf(trace, b) - durationOf(trace, a))
      .slice(0, 1)
  const all = [
    ...moveClauses(model, journey, who),
    ...(original ? [] : [sentence(called, `${who(sender)} ${opening}.`)]),
    ...sendingClauses(model, journey),
    ...longestWait('processor').map(({ at, place }) =>
      sentence(
        at,
        `The message waits, because ${machineName(model, place)}’s processor has other work.`,
      ),
    ),
    ...hops.flatMap((hop) => fateClauses(model, hop, journey)),
    ...(message.deliveries.some(({ taken }) => taken !== NONE) ? longestWait('Receive') : []).map(
      (step) =>
        sentence(
          step.end,
          `The message has waited ${shortTime(durationOf(trace, step))} for its receiver to call Receive.`,
        ),
    ),
    ...outages
      .filter(({ host }) => places.includes(host))
      .map(({ at, host }) => sentence(at, `${machineName(model, host)} crashes.`)),
    ...endClauses(model, journey, who),
  ]
  // A retry repeats its sentences, which are told only once.
  const told = new Set<string>()
  return all.sort(byRecord).filter((clause) => {
    const key = clause.host + wordsOf(clause)
    return isInside(clause.at) && !told.has(key) && told.add(key)
  })
}
