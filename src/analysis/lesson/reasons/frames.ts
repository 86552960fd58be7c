/** Why a machine drops a frame, backs off or abandons it. */
import type { IgnoreReason } from '../../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import { count } from '../../wording/numbers.ts'
import type { LessonRecord } from '../description.ts'
import { eachRecordOf } from '../records.ts'
import type { ReasonContext } from './context.ts'

const BAD_CHECKSUM = 'the checksum shows that the packet was damaged on the way'

const IGNORED: Partial<Record<keyof typeof IgnoreReason, string>> = {
  oldSequence: 'that packet belongs to an exchange that has already ended',
  nobodyWaits: 'no process is waiting for that packet',
  noSuchProcess: 'the receiving process does not exist',
  staleIncarnation: 'that packet belongs to an exchange from before a restart',
  checksum: BAD_CHECKSUM,
  outOfOrder: 'an earlier packet is missing',
}

const DROPS = ['ignored', 'overrun', 'damaged', 'aliensFull'] as const

function reasonToDrop(record: LessonRecord<(typeof DROPS)[number]>): string | undefined {
  switch (record.type) {
    case 'ignored':
      return IGNORED[record.reason]
    case 'overrun':
      return 'its network interface has no free receive buffer'
    case 'aliensFull':
      return 'its kernel has no free descriptor for another remote client'
    case 'damaged':
      return record.reason === 'collision' || record.reason === 'ownTransmission'
        ? 'a collision has garbled the frame'
        : BAD_CHECKSUM
  }
}

function addDrops({ lesson, packetOf, hostOf, label, state }: ReasonContext): void {
  for (const record of lesson.recentRecords(...DROPS)) {
    const packet = packetOf(record.entity)
    const reason = reasonToDrop(record)
    if (!packet || !reason) continue
    // A bystander's copy does not count, nor does an attempt that the interface repeats.
    const matters = packet.arrivals.some(
      ({ to, at }) => at <= record.index && hostOf(to) === record.receiver,
    )
    if (matters) state(record, record.receiver, [`drops ${label(packet)}`, reason], [], reason)
  }
}

function addCollisions({ lesson, work, packetOf, label, name, state }: ReasonContext): void {
  const { trace } = lesson
  // Where the picture has no signals, a backoff is routine.
  const isDrawn = work.model.defaultFigure === 'space-time'
  const collisions = new Map<EntityId, LessonRecord<'collision'>>()
  const types = ['collision', 'backoffOpen', 'frameDone'] as const
  for (const record of eachRecordOf(trace, types, lesson.since)) {
    if (record.type === 'collision') collisions.set(trace.parentOf(record.entity), record)
    const collision = collisions.get(record.entity)
    if (!collision) continue
    if (record.type === 'frameDone') collisions.delete(record.entity)
    const sender = trace.field(collision.span, 'transmitOpen', 'sender')
    const packet = packetOf(record.entity)
    if (record.type === 'backoffOpen' && isDrawn) {
      const other = name(trace.field(collision.because, 'transmitOpen', 'sender'))
      const reason =
        record.window === 1
          ? `its frame has collided with ${other}’s, and every station waits equally long`
          : trace.because(record.index) !== NONE
            ? `that number was chosen for it, in place of a random one from 0 to ${record.window - 1}`
            : `it has collided ${collision.attempt === 1 ? 'once' : `${collision.attempt} times`}, and so picks at random from 0 to ${record.window - 1} slots`
      // Here the Ethernet is the lesson's protocol, and not a layer below it.
      work.because(record, sender, `backs off ${count(record.slots, 'slot')}`, reason, {
        rule: collision.attempt > 1 ? 'backs off again' : 'backs off',
      })
    } else if (record.type === 'frameDone' && record.outcome === 'abandoned' && (packet || isDrawn))
      state(record, sender, [
        `abandons ${packet ? label(packet) : 'its frame'}`,
        `it has collided ${collision.attempt} times, which is the Ethernet’s limit`,
      ])
  }
}

export function addFrameReasons(context: ReasonContext): void {
  addDrops(context)
  addCollisions(context)
}
