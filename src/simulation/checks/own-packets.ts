import type { Checker, FoldContext, Verdict } from '../trace/fold.ts'
import { Kind, PacketType, SendResult } from '../trace/kinds.ts'
import { type EntityId, NONE, type RecordHead } from '../trace/record.ts'
import { BriefMap } from './brief-map.ts'
import { isSend } from './sends.ts'

/** Records that show that a packet has had its effect, or that something else has begun at the same instant. */
const BOUNDARIES = [
  'ignored',
  'duplicate',
  'duplicateReply',
  'queued',
  'replied',
  'forwarded',
  'packetOut',
  'burstClose',
  'processDestroyed',
  'guestThawed',
  'intervention',
] as const

/** A kernel handles a packet in one step, so the first thing that happens after its arrival is its effect. */
function watchArrivals(context: FoldContext, verdict: Verdict): void {
  let arrived: EntityId = NONE
  let arrivedNs = -1
  const affects = (exchange: EntityId, { time, index }: RecordHead): void => {
    if (time !== arrivedNs) return
    arrivedNs = -1
    if (exchange === context.parentOf(arrived)) return
    const says = `${context.nameOf(arrived)} was taken for a packet of ${context.nameOf(exchange)}.`
    verdict.broken(says, index)
  }
  context.observe([Kind.packetIn], ({ entity, time }) => {
    arrived = entity
    arrivedNs = time
  })
  context.observe(
    BOUNDARIES.map((name) => Kind[name]),
    () => {
      arrivedNs = -1
    },
  )
  // An answer stops the timer of the Send, and data restarts it. A local Send has no timer.
  context.on('timerEnd', (record) => {
    if (record.time !== arrivedNs) return
    if (record.outcome === 'fired') arrivedNs = -1
    else affects(context.parentOf(record.entity), record)
  })
  context.on('heard', (record) => affects(context.parentOf(record.entity), record))
  context.on('change:awaits', (record) => {
    if (record.time === arrivedNs && record.after < 0) affects(record.before, record)
  })
}

/** A packet may also be made for the wrong exchange, from what a process has done with another request. */
function watchOrigins(context: FoldContext, verdict: Verdict): void {
  const replied = new BriefMap<true>()
  const forwarded = new Set<EntityId>()
  context.observe([Kind.replied], ({ entity }) => replied.set(entity, true))
  context.on('forwarded', ({ entity }) => forwarded.add(entity))
  context.observe([Kind.packetOut], ({ entity, a: packetType, index }) => {
    if (packetType !== PacketType.FORWARD || forwarded.has(context.parentOf(entity))) return
    const exchange = context.nameOf(context.parentOf(entity))
    verdict.broken(`${exchange} was redirected, but no process had forwarded it.`, index)
  })
  context.observe([Kind.sendClose], ({ entity, a: result, index }) => {
    if (result !== SendResult.replied) return
    verdict.exercised()
    if (replied.take(entity) || !isSend(context, entity)) return
    const exchange = context.nameOf(entity)
    verdict.broken(`${exchange} got a reply, but no process had replied to it.`, index)
  })
}

/** After a reboot, another process has the identifier and the sequence numbers of a dead sender. */
function watchDeadSenders(context: FoldContext, verdict: Verdict): void {
  const abandoned = new Set<EntityId>()
  const redirections = new Set<EntityId>()
  /** A FORWARD that has reached a dead sender's machine, until the kernel ignores it. */
  let unanswered: EntityId = NONE
  context.observe([Kind.sendClose], ({ entity, a: result }) => {
    if (result === SendResult.crashed || result === SendResult.destroyed) abandoned.add(entity)
  })
  // A migrating sender whose old copy dies may still resume, from the state that is on its way.
  context.on('change:awaits', (record) => {
    if (abandoned.size > 0) abandoned.delete(record.after)
  })
  context.on(['segmentWritten', 'segmentRead'], ({ entity, index }) => {
    if (!abandoned.has(entity)) return
    const exchange = context.nameOf(entity)
    verdict.broken(
      `The sender of ${exchange} had died, so it moved data in another process’s memory.`,
      index,
    )
  })
  context.observe([Kind.packetIn], ({ entity, a: receiver }) => {
    if (abandoned.size === 0 || !redirections.has(entity)) return
    const exchange = context.parentOf(entity)
    const host = context.parentOf(context.parentOf(exchange))
    if (abandoned.has(exchange) && receiver === host) unanswered = entity
  })
  context.on('ignored', ({ entity }) => {
    if (entity === unanswered) unanswered = NONE
  })
  context.observe([Kind.packetOut], ({ entity, a: packetType, index }) => {
    if (packetType === PacketType.FORWARD) redirections.add(entity)
    if (unanswered === NONE) return
    const frame = context.nameOf(unanswered)
    unanswered = NONE
    verdict.broken(`${frame} redirected another Send, after its own sender had died.`, index)
  })
}

/** It runs for every exchange, so it reads the columns of the most frequent records directly. */
export const ownPackets: Checker = {
  id: 'own-packets',
  label: 'requests are not confused',
  says: 'A packet that completes a Send, redirects it or moves its data belongs to that exchange.',
  added: true,
  start(context, verdict) {
    watchArrivals(context, verdict)
    watchOrigins(context, verdict)
    watchDeadSenders(context, verdict)
  },
}
