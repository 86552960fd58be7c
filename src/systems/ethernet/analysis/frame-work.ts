/** What becomes of each station's frames, and why the station sends, defers and stops. */

import type {
  EntityId,
  Fate,
  Lesson,
  LessonRecord,
  RecordIndex,
  Wait,
  WorkDraft,
} from '../../../analysis/api.ts'
import {
  count,
  done,
  duration,
  EntityType,
  failed,
  groupBy,
  hostName,
  isRunByHand,
  NONE,
  waiting,
} from '../../../analysis/api.ts'
import { acrossNs } from '../../../analysis/wire/signal.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { describeLoad } from './load-work.ts'
import { type Arrival, addSharedCable, unnoticedReason } from './losses.ts'

const EVENTS = [
  'transmitOpen',
  'collision',
  'backoffOpen',
  'deferOpen',
  'frameDone',
  'accepted',
  'damaged',
  'lost',
  'overrun',
] as const
type Event = LessonRecord<(typeof EVENTS)[number]>

const hasCollided = (arrival: Arrival | undefined): boolean =>
  arrival?.type === 'damaged' && ['collision', 'ownTransmission'].includes(arrival.reason)

function fateOf(
  frame: string,
  { outcome }: LessonRecord<'frameDone'>,
  attempts: number,
  arrival: Arrival | undefined,
): Fate {
  const lost = (result: string): Fate => failed(result, `${frame} is ${result}`)
  if (outcome === 'powerLost') return lost('lost in the crash')
  if (outcome === 'abandoned') return lost(`dropped after ${attempts} attempts`)
  if (hasCollided(arrival)) return { ...lost('lost in an undetected collision'), isWrong: true }
  if (arrival?.type !== 'accepted') return lost('sent, but never received')
  const result = `arrives at attempt ${attempts}`
  return done(result, `${frame} gets through on attempt ${attempts}`)
}

/** Whether a signal, which begins at a record, meets a cut on its way to the sender of another frame. */
function isStoppedByCut(
  { trace, setup, records }: Lesson,
  signal: RecordIndex,
  { host }: Event,
): boolean {
  const metreOf = (station: string): number =>
    setup.hosts.find(({ name }) => name === station)?.metre ?? 0
  const [from, to] = [metreOf(hostName(trace, trace.entity(signal))), metreOf(host)]
  return records('cableCut').some(({ metre, time, index }) => {
    const meetsNs = trace.time(signal) + Math.abs(metre - from) * setup.cable.nsPerMetre
    const isHealed = records('cableHealed').some(
      (each) => each.index > index && each.time <= meetsNs,
    )
    return (metre - from) * (metre - to) <= 0 && time <= meetsNs && !isHealed
  })
}

function reasonToStop(
  lesson: Lesson,
  ended: Event,
  arrival: Arrival | undefined,
  lasted: string,
  attempts: number,
): [act: string, reason: string] {
  if (arrival?.type === 'accepted')
    return [
      'completes its frame',
      `${attempts > 1 ? `on attempt ${attempts} ` : ''}it hears no collision in the ${lasted} that sending takes`,
    ]
  const act = 'does not resend its frame'
  if (!arrival || !hasCollided(arrival)) return [act, unnoticedReason(lesson.trace, arrival)]
  return isStoppedByCut(lesson, arrival.because, ended)
    ? [act, 'the cut in the cable kept the other signal from reaching it, so it heard no collision']
    : [act, `its frame ended after ${lasted}, before the other signal could reach it`]
}

function addCarrierSense({ trace, records, setup }: Lesson, work: WorkDraft): void {
  const gapNs = Math.round(setup.cable.gapBits * setup.cable.bitNs)
  for (const record of records('deferOpen')) {
    // On a quiet cable, a station waits for at most one gap.
    const endNs = trace.time(Math.min(trace.closeOf(record.index), trace.length - 1))
    const [reason, rule] =
      endNs - record.time > gapNs
        ? ['carrier sense finds another station’s signal on the cable', 'senses a carrier']
        : ['the cable must first be quiet for the gap between frames', 'waits for the gap']
    work.because(record, record.host, 'waits to send', reason, { rule })
  }
  for (const { span, because, time, host } of records('collision')) {
    if (because > span || time === trace.time(span)) continue
    const reason = `${hostName(trace, trace.entity(because))}’s signal has not reached it yet, so the cable seems idle`
    work.because(span, host, 'starts to send', reason)
  }
}

function wordsAfter(event: Event): string | undefined {
  if (event.type === 'transmitOpen')
    return `is being sent (attempt ${event.name.replace('try', '')})`
  if (event.type === 'collision') return 'has collided'
  if (event.type === 'backoffOpen') return `backs off for ${count(event.slots, 'slot')}`
  if (event.type === 'deferOpen') return 'waits for a quiet cable'
  return event.type === 'frameDone' ? 'is on its way' : undefined
}

const waitsOf = (queued: number, events: readonly Event[]): Wait[] => [
  { at: queued, words: 'waits for its turn' },
  ...events.flatMap((event) => {
    const words = wordsAfter(event)
    return words ? { at: event.index, words } : []
  }),
]

/** Whether the run stops before the end of a frame that has been sent can have reached the receiver. */
function isUnderWay({ records, setup }: Lesson, events: readonly Event[]): boolean {
  const ended = events.find((each) => each.type === 'frameDone')
  const [stop] = records('runEnd')
  if (ended?.outcome !== 'sent' || ended !== events.at(-1)) return false
  return !!stop && stop.reason !== 'quiescent' && stop.time <= ended.time + acrossNs(setup.cable)
}

export function describeWork(lesson: Lesson, work: WorkDraft): void {
  const { trace } = lesson
  addSharedCable(work)
  // A load stays one operation, even if it ends early because all its stations crash.
  const isLoad = lesson.setup.until !== null || lesson.records('runEnd')[0]?.reason !== 'quiescent'
  if (isLoad && !isRunByHand(lesson)) return describeLoad(lesson, work)
  addCarrierSense(lesson, work)
  const frameOf = (entity: EntityId): EntityId => trace.within(entity, EntityType.frame)
  const eventsOf = groupBy(lesson.records(...EVENTS), ({ entity }) => frameOf(entity))
  const crashes = lesson.records('crash')
  const frames = lesson.records('frameQueued')
  const hasSeveral = frames.some(({ name }) => name !== 'frame1')
  /** The backoff with which the other station answered a collision. */
  const rivalBackoff = ({ because }: Event): Event | undefined =>
    eventsOf
      .get(frameOf(trace.entity(because)))
      ?.find(({ type, index }) => type === 'backoffOpen' && index > because)
  const calls = groupBy(
    lesson.inputs?.interventions?.filter(isCall) ?? [],
    ({ time, target }) => `${time} ${target}`,
  )
  for (const { index, entity, host, name, time, cause } of frames) {
    const isAsked = cause !== NONE && trace.kind(cause) === Kind.intervention
    const call = isAsked ? calls.get(`${time} ${host}`)?.shift() : undefined
    const events = eventsOf.get(entity) ?? []
    const ended = events.find((each) => each.type === 'frameDone')
    const label = name.replace('frame', 'frame ')
    const named = { label: call?.text ?? label, plural: 'frames', waits: waitsOf(index, events) }
    if (!ended || isUnderWay(lesson, events)) {
      work.operation(index, undefined, host, {
        ...named,
        ...waiting('the cable'),
        isUnderWay: true,
      })
      continue
    }
    const attempts = events.filter(({ type }) => type === 'transmitOpen')
    const arrivals = events.filter((each): each is Arrival => 'receiver' in each)
    const arrival =
      ended.outcome === 'sent'
        ? (arrivals.find(({ type }) => type === 'accepted') ?? arrivals.at(-1))
        : undefined
    const crash =
      ended.outcome === 'powerLost'
        ? crashes.findLast((each) => each.index < ended.index)
        : undefined
    const rivals = events.filter(({ type }) => type === 'collision').map(rivalBackoff)
    if (crash) work.because(crash, host, 'loses its frame', 'its interface held the only copy')
    else if (ended.outcome === 'sent') {
      const lasted = duration(ended.time - (attempts.at(-1)?.time ?? 0))
      const restsOn = [...events, ...rivals].filter((each) => each && each.index < ended.index)
      work.because(ended, host, ...reasonToStop(lesson, ended, arrival, lasted, attempts.length), {
        restsOn,
      })
    }
    const fate = fateOf(
      `${host}’s ${hasSeveral ? label : 'frame'}`,
      ended,
      attempts.length,
      arrival,
    )
    const [first, ...later] = events.filter(({ type }) => type === 'backoffOpen')
    const isContest = fate.state === 'done' || ended.outcome === 'abandoned'
    work.operation(index, crash ?? Math.max(ended.index, arrival?.index ?? 0), host, {
      ...fate,
      ...named,
      restsOn: isContest ? [first, later.at(-1) ?? rivals[0], ended] : [ended],
    })
  }
}
