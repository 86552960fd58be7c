/** Follows one message from its call to its delivery, and says what is done for it at each instant. */
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { LessonModel } from '../lesson/model.ts'
import { causeAmong, firstOf, hostOf } from '../lesson/packets.ts'
import { byRecord } from '../lesson/sorted.ts'
import { groupOf } from '../sent-to.ts'
import type { Span } from '../timeline/track.ts'
import { blockingOf, type Delivery, type Message } from './message-exchange.ts'
import {
  crashAfter,
  framesBehind,
  goesToGroup,
  type Hop,
  hopSteps,
  hopsOf,
} from './message-hops.ts'
import {
  type Activity,
  burstLostIn,
  FOR_PROCESSOR,
  flattenSteps,
  jobSteps,
  type Part,
  type Step,
  waitingActivity,
  workBefore,
  workFor,
} from './message-steps.ts'

export interface Journey extends Span {
  readonly message: Message
  /** When its sender makes the call, which a reply's moves precede. NONE if that never happens. */
  readonly called: RecordIndex
  readonly hasEnded: boolean
  readonly isToGroup: boolean
  readonly hops: readonly Hop[]
  /** The machines and networks, in the order in which it reaches them. */
  readonly places: readonly EntityId[]
  /** They may overlap, and then the later one counts. */
  readonly steps: readonly Step[]
  /** The steps towards its last receiver. They cover the journey exactly. */
  readonly path: readonly Step[]
}

const FOR_RECEIVE: Activity = {
  ...waitingActivity('waits for Receive', 'waits'),
  awaits: 'Receive',
}
const FOR_TIMEOUT = waitingActivity('waits for a timeout', 'timeout')

/** A message that is being worked on is not waiting, so later parts cover earlier ones. */
const LAYERS: readonly Part[] = [
  'other',
  'server',
  'waiting',
  'interfaces',
  'contention',
  'scheduling',
  'protocol',
  'cable',
]
const layered = (steps: readonly Step[]): Step[] =>
  LAYERS.flatMap((layer) => steps.filter(({ part }) => part === layer))

function deliverySteps(
  model: LessonModel,
  { call }: Message,
  { process, arrived, taken }: Delivery,
): Step[] {
  const { trace } = model
  const place = hostOf(trace, process)
  const end =
    taken === NONE
      ? Math.min(crashAfter(model, place, arrived), firstOf(trace, process, Kind.processDestroyed))
      : taken
  const wait = call === 'Reply' ? waitingActivity('waits for its receiver', 'waits') : FOR_RECEIVE
  return [
    { at: arrived, end, place, ...wait },
    ...workBefore(trace, arrived),
    ...workBefore(trace, taken),
  ]
}

/** The kernels' work for a message's moves, and the server's own work between its calls. */
function moveSteps(
  model: LessonModel,
  { moves, deliveries, call }: Message,
  called: RecordIndex,
): Step[] {
  const { trace } = model
  return moves.flatMap(({ at, end, entity, server, frames }, i): Step[] => {
    const own = { place: server, part: 'server', label: 'in the server' } as const
    const taken = deliveries.findLast(({ process }) => process === server)?.taken ?? at
    const next = moves[i + 1]?.at ?? (call === 'Reply' ? called : end)
    return [
      ...(i === 0 && call !== 'Reply' ? [{ ...own, at: taken, end: at }] : []),
      { ...own, at: end, end: Math.min(next, crashAfter(model, hostOf(trace, server), at)) },
      ...workFor(trace, new Set([entity, ...frames]), { at, end }),
      ...workBefore(trace, end),
    ]
  })
}

/** Work that a crash cuts short leads to no record of the message, so it is found from the crash. */
function interruptedSteps({ trace, outages }: LessonModel, message: Message): Step[] {
  return outages.flatMap(({ at }) => {
    const open = at > message.at ? burstLostIn(trace, at) : NONE
    if (open === NONE) return []
    const { owner, stage } = trace.read(open, 'burstOpen')
    const origin = causeAmong(trace, open, [
      Kind.handed,
      Kind.sendOpen,
      Kind.sendClose,
      Kind.received,
      Kind.replied,
      Kind.duplicate,
    ])
    const isOwn =
      origin === message.at ||
      (trace.kind(origin) === Kind.handed && message.frames.includes(trace.entity(origin)))
    if (!isOwn || owner >= 0 || stage.startsWith('after')) return []
    return [...workBefore(trace, open), ...jobSteps(trace, open)]
  })
}

/** Names the stretches in which nothing is done for the message. */
function idleSteps(
  model: LessonModel,
  message: Message,
  hops: readonly Hop[],
  busy: readonly Step[],
  span: Span,
): Step[] {
  const { trace } = model
  const [home, client] = [hostOf(trace, message.sender), hostOf(trace, message.exchange)]
  const ends = [home, client, ...message.moves.map(({ server }) => hostOf(trace, server))]
  const gaps = [...busy, undefined].map((next, i): Step => {
    const gap = { at: busy[i - 1]?.end ?? span.at, end: next?.at ?? span.end }
    const place = next?.place ?? client
    const wait = (activity: Activity, where = place): Step => ({
      ...gap,
      place: where,
      ...activity,
    })
    if (hops.some(({ at }) => at <= gap.at))
      return wait(
        ends.includes(place) ? FOR_TIMEOUT : waitingActivity('waits to be relayed', 'waits'),
      )
    if (!next && crashAfter(model, home, span.at) <= span.end) return wait(FOR_PROCESSOR, home)
    if (message.call === 'Reply' && groupOf(trace, message.exchange) !== NONE)
      return wait(waitingActivity('random delay'), home)
    return { ...gap, place: home, part: 'other', label: 'other' }
  })
  return flattenSteps(trace, gaps, span)
}

/** When an undelivered message is given up, or NONE if it never is. One that nobody awaits ends with its frames. */
function failureOf(
  model: LessonModel,
  { at, call, exchange, sender, frames, deliveries, original }: Message,
): RecordIndex {
  const { trace } = model
  const close = firstOf(trace, exchange, Kind.sendClose)
  if (original) return at
  if (call === 'Reply' && groupOf(trace, exchange) !== NONE) return at
  if (call === 'Send' || deliveries.length > 0 || (call === 'Forward' && frames.length > 0))
    return close
  // Only the sender's kernel has it, so a crash there ends it. Executing the request again makes another message.
  const crash = crashAfter(model, hostOf(trace, sender), at)
  const isReplaced = close < crash && trace.field(close, 'sendClose', 'result') === 'replied'
  return isReplaced ? at : Math.min(crash, close)
}

function placesOf(
  trace: Trace,
  { sender, addressee, deliveries }: Message,
  hops: readonly Hop[],
): EntityId[] {
  const receivers = deliveries.length > 0 ? deliveries.map(({ process }) => process) : [addressee]
  const places = [
    hostOf(trace, sender),
    ...hops.flatMap(({ from, network, arrivals }) => [
      from,
      network.entity,
      ...arrivals.map(({ to }) => to).sort((a, b) => a - b),
    ]),
    ...receivers.map((each) => hostOf(trace, each)),
  ]
  return [...new Set(places)].filter((place) => place !== NONE)
}

export function journeyOf(model: LessonModel, message: Message): Journey {
  const { trace } = model
  const { exchange, sender, deliveries, moves } = message
  const isToGroup = goesToGroup(trace, message)
  const last = deliveries
    .filter(({ taken }) => taken !== NONE)
    .sort((a, b) => a.taken - b.taken)
    .at(-1)
  const failure = last ? message.at : failureOf(model, message)
  const hops = hopsOf(model, message, failure)
  const isCalled = trace.kind(message.at) !== Kind.sendOpen
  const [blocked = NONE] = blockingOf(trace, exchange)
  const isUncalled = trace.kind(message.at) === Kind.moveOpen
  const trap = isUncalled ? [] : workBefore(trace, isCalled ? message.at : blocked)
  const called = isUncalled ? NONE : ((isCalled ? trap[0]?.at : undefined) ?? message.at)
  const common = [
    ...trap,
    ...hops.flatMap((hop) => hopSteps(model, hop)),
    ...(trace.kind(failure) === Kind.sendClose ? workBefore(trace, failure) : []),
    ...interruptedSteps(model, message),
    ...moveSteps(model, message, called),
  ]
  const end =
    last && !isToGroup
      ? Math.max(last.taken, moves.at(-1)?.end ?? 0)
      : Math.max(
          message.at,
          last?.taken ?? failure,
          ...hops.map((hop) => hop.end),
          ...deliveries.map(({ arrived }) => arrived),
        )
  const span = { at: Math.min(called, moves[0]?.at ?? NONE), end: Math.min(end, trace.length - 1) }
  const stepsTo = (some: readonly Delivery[]): Step[] =>
    layered([...some.flatMap((each) => deliverySteps(model, message, each)), ...common])
  const route = new Set([sender, last?.process ?? NONE].map((each) => hostOf(trace, each)))
  const carriers = framesBehind(trace, message, [last?.arrived ?? NONE])
  for (const { frame, from, network } of hops)
    if (carriers.includes(frame)) route.add(from).add(network.entity)
  const towardsLast =
    isToGroup && last?.taken === end
      ? stepsTo([last]).filter(({ place }) => route.has(place))
      : stepsTo(deliveries)
  const busy = flattenSteps(trace, towardsLast, span)
  const idle = idleSteps(model, message, hops, busy, span)
  return {
    ...span,
    message,
    called,
    hasEnded: end !== NONE,
    isToGroup,
    hops,
    places: placesOf(trace, message, hops),
    steps: [...idle, ...stepsTo(deliveries)],
    path: [...busy, ...idle].sort(byRecord),
  }
}
