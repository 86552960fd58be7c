import type { Checker } from '../trace/fold.ts'
import { recordName } from '../trace/named-record.ts'
import type { EntityId, RecordHead, RecordIndex } from '../trace/record.ts'
import { BriefMap } from './brief-map.ts'

/** A crash also discards the frames that were queued for transmission. */
export const deadIsSilent: Checker = {
  id: 'dead-is-silent',
  label: 'crashed hosts are silent',
  says: 'A crashed host sends nothing, runs nothing and loses its queued frames.',
  start(context, verdict) {
    const dead = new Map<EntityId, RecordIndex>()
    const crashedAt = new Map<EntityId, number>()
    const queuedAt = new BriefMap<number>()

    const act = (host: EntityId, { entity, kind, time }: RecordHead): void => {
      const crash = dead.get(host)
      if (crash === undefined) return
      const what = `${recordName(kind)} of ${context.nameOf(entity)}`
      verdict.broken(`${context.nameOf(host)} is down: ${what} at ${time} ns.`, crash)
    }

    context.on('crash', ({ entity, time, index }) => {
      verdict.exercised()
      dead.set(entity, index)
      crashedAt.set(entity, time)
    })
    context.on('reboot', ({ entity }) => dead.delete(entity))
    context.on(['burstOpen', 'processCreated'], (record) => {
      if (dead.size > 0) act(context.parentOf(record.entity), record)
    })
    context.on(['accepted', 'handed', 'packetIn'], (record) => {
      if (dead.size > 0) act(record.receiver, record)
    })
    context.on('received', (record) => act(context.parentOf(record.receiver), record))
    context.on('replied', (record) => act(context.parentOf(record.replier), record))
    context.on('executed', (record) => act(context.parentOf(record.server), record))
    // Only a client's own packets have the sender in their names. The others are checked when they are transmitted.
    // So are those of a host that a program has left, because a Send that migrates keeps its name.
    const left = new Set<EntityId>()
    context.on('stateTaken', ({ entity }) => left.add(context.parentOf(entity)))
    context.on('packetOut', (record) => {
      if (dead.size === 0) return
      if (record.packetType !== 'SEND' && record.packetType !== 'GETPID') return
      const host = context.parentOf(context.parentOf(context.parentOf(record.entity)))
      if (!left.has(host)) act(host, record)
    })
    context.on('frameQueued', ({ entity, time }) => queuedAt.set(entity, time))
    context.on('frameDone', ({ entity }) => queuedAt.take(entity))
    context.on('transmitOpen', (record) => {
      act(record.sender, record)
      const died = crashedAt.get(record.sender)
      const queued = queuedAt.get(context.parentOf(record.entity))
      if (died === undefined || queued === undefined || queued >= died) return
      verdict.broken(
        `${context.nameOf(record.sender)} sent ${context.nameOf(record.entity)}, queued at ${queued} ns, after it had crashed at ${died} ns.`,
        record.index,
      )
    })
  },
}
