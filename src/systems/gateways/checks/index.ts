import type { Checker, EntityId, FoldContext, RecordOf } from '../../../simulation/checks/api.ts'
import {
  livenessCheck,
  NONE,
  networksOf,
  observeLeaks,
  observeRemoteExecutions,
  programOf,
} from '../../../simulation/checks/api.ts'
import { streamByte, streamHash } from '../../circuits/records.ts'
import { watchLateDuplicates } from '../../ipc/checks/late-duplicates.ts'
import { TerminatedThreads } from './terminated-threads.ts'

const noBroadcastOutside: Checker = {
  id: 'no-broadcast-outside',
  label: 'broadcasts stay local',
  says: 'No local broadcast is sent on a wide-area line.',
  start(context, verdict) {
    context.on('broadcastFiltered', () => verdict.exercised())
    observeLeaks(context, ({ index }) =>
      verdict.broken('A local broadcast was forwarded to the wide-area line.', index),
    )
  },
}

const publishedOnly: Checker = {
  id: 'published-only',
  label: 'outsiders reach only published services',
  says: 'A request from another site is executed only by a published service.',
  start(context, verdict) {
    observeRemoteExecutions(context, ({ entity, service, index }, isPublished) => {
      verdict.exercised()
      if (!isPublished)
        verdict.broken(
          `${context.nameOf(entity)} reached service ${service}, which is not published.`,
          index,
        )
    })
  },
}

/** Finds the late copy, if any, through which a call has been received again: from its client, or by its server. */
function watchLateCalls(
  context: FoldContext,
): (call: EntityId, server: EntityId) => string | undefined {
  const late = watchLateDuplicates(context)
  const callOf = new Map<EntityId, EntityId>()
  const sendOf = new Map<EntityId, EntityId>()
  const servedBy = new Map<EntityId, EntityId>()
  const receipts = new Map<EntityId, number>()
  context.on('siteCallBegan', ({ entity }) => callOf.set(context.parentOf(entity), entity))
  context.on('sendOpen', ({ entity }) => {
    const call = callOf.get(context.parentOf(entity))
    if (call !== undefined) sendOf.set(call, entity)
  })
  context.on('received', ({ entity, receiver }) => {
    servedBy.set(receiver, entity)
    receipts.set(entity, (receipts.get(entity) ?? 0) + 1)
  })
  return (call, server) =>
    [servedBy.get(server), sendOf.get(call)]
      .map((send = NONE) => ((receipts.get(send) ?? 0) > 1 ? late.get(send) : undefined))
      .find(Boolean)
}

/** Unlike `executed-at-most-once`, this follows a call through the separate Sends at each site. */
const onceEndToEnd: Checker = {
  id: 'at-most-once-end-to-end',
  label: 'at most once, end to end',
  says: 'A client’s call is executed at most once, however many gateways pass it on.',
  start(context, verdict) {
    const executed = new Set<EntityId>()
    const lateCopyOf = watchLateCalls(context)
    context.on('siteCallExecuted', ({ entity, server, index }) => {
      verdict.exercised()
      if (!executed.has(entity)) return void executed.add(entity)
      const says = `${context.nameOf(entity)} was executed again.`
      const lateCopy = lateCopyOf(entity, server)
      if (!lateCopy) return verdict.broken(says, index)
      verdict.assumptionFailed({
        limit: 'duplicate-after-expiry',
        says: `${says} ${lateCopy}`,
        because: index,
      })
    })
  },
}

function observeSuccesses(
  context: FoldContext,
  succeeded: (at: RecordOf<'siteCallEnded'>, bytes: number, tookNs: number) => void,
): void {
  const calls = new Map<EntityId, { time: number; bytes: number }>()
  context.on('siteCallBegan', ({ entity, time, bytes }) => calls.set(entity, { time, bytes }))
  context.on('siteCallEnded', (at) => {
    const call = calls.get(at.entity)
    if (call && at.outcome === 'ok') succeeded(at, call.bytes, at.time - call.time)
  })
}

const fileIntact: Checker = {
  id: 'remote-file-intact',
  label: 'the file arrives intact',
  says: 'A successful call returns exactly the server’s bytes.',
  start(context, verdict) {
    observeSuccesses(context, ({ entity, digest, index }, bytes) => {
      verdict.exercised()
      if (digest !== streamHash(new Uint8Array(bytes).map((_, i) => streamByte(i))))
        verdict.broken(`${context.nameOf(entity)} returned the wrong bytes.`, index)
    })
  },
}

const rateWithinWindow: Checker = {
  id: 'rate-within-window',
  label: 'one window per round trip',
  says: 'A converted transfer is no faster than the line, or than one window per round trip.',
  start(context, verdict) {
    const agents = new Map<EntityId, EntityId>()
    context.on('siteCallFiltered', ({ entity, gateway }) => agents.set(entity, gateway))
    observeSuccesses(context, ({ entity, index }, bytes, tookNs) => {
      const agent = agents.get(entity)
      if (agent === undefined) return
      const line = networksOf(context.setup).findLast(({ attachments }) =>
        attachments.some((each) => each.host === context.parentOf(agent)),
      )
      const windows = bytes / 1024 / Number(programOf(context, agent)?.args.windowPackets ?? 16)
      const leastNs = Math.max(8 * bytes * (line?.bitNs ?? 0), windows * 2 * (line?.latencyNs ?? 0))
      verdict.exercised()
      if (tookNs < leastNs)
        verdict.broken(
          `${context.nameOf(entity)} took less than the minimum of ${Math.round(leastNs / 1e6)} ms.`,
          index,
        )
    })
  },
}

const callsFinish = livenessCheck({
  id: 'site-calls-finish',
  label: 'every call finishes',
  says: 'Every call of a surviving client returns a result or an error, even if a gateway or the line fails.',
  deadlineMs: 20_000,
  track(context, operations, faults) {
    const open = new Set<EntityId>()
    const threads = new TerminatedThreads(context, faults)
    context.on('siteCallBegan', (at) => {
      const client = context.parentOf(at.entity)
      open.add(at.entity)
      operations.begin([at.entity], at, {
        client,
        what: `the call to service ${at.service}`,
        limit: () => threads.limitOf(client),
      })
    })
    context.on('packetOut', (at) => {
      if (at.packetType === 'DATA') for (const call of open) operations.progress([call], at)
    })
    context.on('siteCallEnded', ({ entity }) => {
      open.delete(entity)
      operations.finish([entity])
    })
  },
})

export const checkers: readonly Checker[] = [
  noBroadcastOutside,
  publishedOnly,
  onceEndToEnd,
  fileIntact,
  rateWithinWindow,
  callsFinish,
]
