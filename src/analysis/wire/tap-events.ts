/** What happens at the taps of a cable: the states of their interfaces, and what goes wrong with frames. */

import { cached } from '../../base/cached.ts'
import { groupBy } from '../../base/group-by.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { HostSetup } from '../../simulation/trace/setup.ts'
import type { LessonRun } from '../lesson/description.ts'
import type { LessonModel } from '../lesson/model.ts'
import { recordsOf } from '../lesson/records.ts'
import { byRecord } from '../lesson/sorted.ts'
import { interfaceTrack } from '../timeline/machine-tracks.ts'
import { type Span, type Track, trackOf, untilNext } from '../timeline/track.ts'
import { isOnCable } from './signals.ts'

export interface TapEvent {
  readonly at: RecordIndex
  readonly end: RecordIndex
  readonly host: EntityId
  readonly label: string
}

const REASONS: Readonly<Record<string, string>> = {
  bitError: 'bit error',
  corrupted: 'corrupted',
  cutShort: 'truncated',
  ownTransmission: 'was transmitting',
  collision: 'undetected collision',
  powerOff: 'host down',
  cut: 'cut off',
}

export function tapEventsOf(run: LessonRun, first?: RecordIndex, last?: RecordIndex): TapEvent[] {
  const { trace } = run
  const { cable } = run.setup
  const events = recordsOf(
    trace,
    ['collision', 'damaged', 'lost', 'overrun', 'frameDone'],
    first,
    last,
  )
  return events
    .filter(({ index }) => isOnCable(run, index))
    .flatMap((record): TapEvent[] => {
      const { index: at, entity, type } = record
      if (type === 'frameDone' && record.outcome !== 'abandoned') return []
      const attempt = (type === 'collision' ? [entity] : trace.childrenOf(entity))
        .map((each) => trace.recordsOf(each, 0, at))
        .findLast((records) => records.length > 0)
      const open = attempt?.find((i) => trace.kind(i) === Kind.transmitOpen)
      if (open === undefined) return []
      const sender = trace.field(open, 'transmitOpen', 'sender')
      const event = (label: string, host = -1): TapEvent[] => [
        { at, end: at, host: host < 0 ? sender : host, label },
      ]
      if (type === 'frameDone') return event('abandoned')
      if (type === 'collision') {
        const isLate = record.time - trace.time(open) > cable.slotBits * cable.bitNs
        return event(isLate ? 'late collision' : 'collision detected')
      }
      if (type === 'overrun') return event('no buffer free', record.receiver)
      // A collision that its sender detected damages the frame at every tap, and is marked at the sender only.
      if (record.reason === 'collision' && attempt?.some((i) => trace.kind(i) === Kind.collision))
        return []
      return event(REASONS[record.reason] ?? type, record.receiver)
    })
    .sort(byRecord)
}

function statesOf({ trace, outages }: LessonModel, host: HostSetup, within: Span): Span[] {
  const first = Math.min(within.at, trace.lastChange(host.interface, Field.nicState, within.at))
  const changes = trace
    .recordsOf(host.interface, first, within.end)
    .flatMap((at) => (trace.kind(at) === CHANGE + Field.nicState ? { at } : []))
  return untilNext(changes).map(({ at, end }) => {
    const crash = outages.find((each) => each.host === host.entity && each.at > at)
    return { at, end: Math.min(end, crash?.at ?? NONE) }
  })
}

/** The tracks of each tap between two records. */
export function tapTracks(
  model: LessonModel,
  within: Span,
): (host: HostSetup) => { states: Track; events: Track } {
  const events = groupBy(tapEventsOf(model, within.at, within.end), ({ host }) => host)
  return cached((host: HostSetup) => ({
    states: { ...interfaceTrack(model.trace, statesOf(model, host, within)), name: host.name },
    events: trackOf(host.name, events.get(host.entity) ?? [], ({ label }) => ({
      label,
      tone: 'loss',
    })),
  }))
}
