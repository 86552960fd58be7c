import {
  countOf,
  defineMetrics,
  metricsFor,
  totalOf,
} from '../../../simulation/metrics/reducers.ts'
import type { FoldContext, Measure, Metric } from '../../../simulation/trace/fold.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'

interface Call {
  readonly beganNs: number
  bytes: number
  packets: number
  isOk?: boolean
  tookNs?: number
  repliedNs?: number
  heldNs?: number
}

/** The Sends that carry calls, as opposed to binding or handing over a service. */
function trackCalls(context: FoldContext): ReadonlyMap<EntityId, Call> {
  const calls = new Map<EntityId, Call>()
  const latest = new Map<EntityId, Call>()
  const callers = new Set<EntityId>()
  const marshalled = new Set<EntityId>()
  context.on('processCreated', ({ entity, program }) => {
    if (program === 'service-client') callers.add(entity)
  })
  context.on('marshalled', ({ entity }) => marshalled.add(entity))
  context.on('sendOpen', ({ entity, time }) => {
    const process = context.parentOf(entity)
    if (!context.localName(entity).startsWith('send')) return
    if (!callers.has(process) && !marshalled.delete(process)) return
    const call = { beganNs: time, bytes: 4, packets: 0 }
    calls.set(entity, call)
    latest.set(process, call)
  })
  context.on('rpcEnded', ({ entity, outcome }) => {
    const call = latest.get(entity)
    if (call) call.isOk ??= outcome === 'ok'
  })
  context.on('packetOut', ({ entity }) => {
    const parent = context.parentOf(entity)
    const call = calls.get(parent) ?? calls.get(context.parentOf(parent))
    if (call) call.packets++
  })
  context.on(['granted', 'replied', 'sendClose'], (record) => {
    const call = calls.get(record.entity)
    if (!call) return
    if (record.type === 'granted') call.bytes = record.bytes
    else if (record.type === 'replied') call.repliedNs = record.time
    else if (record.result === 'replied') call.tookNs = record.time - call.beganNs
  })
  context.on(['replyReleased', 'change:alienFor'], (record) => {
    const call = calls.get(record.type === 'replyReleased' ? record.entity : record.before)
    if (call?.repliedNs !== undefined) call.heldNs ??= record.time - call.repliedNs
  })
  return calls
}

/** Describes the median successful call by `key`, so that locating the server once does not count. */
function ofMedianCall(
  key: 'tookNs' | 'packets' | 'heldNs',
  read: (value: number, call: Call) => number,
): Measure {
  return (context) => {
    const calls = trackCalls(context)
    return () => {
      const sorted = [...calls.values()]
        .filter((call) => call.isOk && call[key] !== undefined)
        .sort((a, b) => Number(a[key]) - Number(b[key]))
      const median = sorted[(sorted.length - 1) >> 1]
      return median ? read(Number(median[key]), median) : null
    }
  }
}

export const metrics: readonly Metric[] = [
  ...metricsFor(['service-client', 'stub-caller'], {
    /** Median packets of a successful call, late acknowledgements included. */
    packetsPerCall: ofMedianCall('packets', (packets) => packets),
    /** Median time of a successful call’s Send. */
    callMs: ofMedianCall('tookNs', (ns) => ns / 1e6),
    /** Request bytes over the time of the median call; 1 KB is 1,000 bytes. */
    bulkKBps: ofMedianCall('tookNs', (ns, { bytes }) => (bytes * 1e6) / ns),
    /** Median time for which a server saves a reply. */
    serverHoldMs: ofMedianCall('heldNs', (ns) => ns / 1e6),
  }),
  ...defineMetrics({
    /** LOCATE and GETPID frames, and their answers. */
    locateFrames: countOf('packetOut', ({ entity }, context) =>
      /^(LOCATE|HEREIS|GETPID)/.test(context.localName(entity)),
    ),

    /** Calls that returned an error. */
    rpcFailures: countOf('rpcEnded', ({ outcome }) => outcome !== 'ok'),
    /** Total processor time of all stubs. */
    marshalMs: totalOf('stubTime', ({ durationNs }) => durationNs / 1e6),

    /** Calls refused for an old exporter id. */
    staleBindingsRefused: countOf('bindingRefused', ({ reason }) => reason === 'stale binding'),

    /** How the first call compares with a local call by reference, or why it failed. */
    remoteResultState(context) {
      const local = new Map<EntityId, string>()
      let state: string | null = null
      context.on('callerVariables', ({ entity, moment, values }) => {
        if (moment === 'afterLocal') local.set(entity, values)
        if (moment === 'afterRemote')
          state ??= local.get(entity) === values ? 'same-as-local' : 'differs-from-local'
      })
      context.on('rpcEnded', ({ outcome }) => {
        state ??= outcome.replaceAll(' ', '-')
      })
      return () => state
    },
  }),
]
