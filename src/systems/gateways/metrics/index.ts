import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { frameNetworks } from '../../../trace/networks.ts'
import type { EntityId } from '../../../trace/record.ts'
import { observeLeaks, observeRemoteExecutions } from '../../../trace/sites.ts'

const counter =
  (watch: (context: FoldContext, add: () => void) => void): Metric['start'] =>
  (context) => {
    let count = 0
    watch(context, () => count++)
    return () => count
  }

/** Mean duration of the successful calls. */
const transferMs: Metric['start'] = (context) => {
  const began = new Map<EntityId, number>()
  const times: number[] = []
  context.on('siteCallBegan', ({ entity, time }) => began.set(entity, time))
  context.on('siteCallEnded', ({ entity, time, outcome }) => {
    if (outcome === 'ok') times.push(time - (began.get(entity) ?? 0))
  })
  return () =>
    times.length > 0 ? times.reduce((sum, each) => sum + each) / times.length / 1e6 : null
}

/** Utilisation of the line’s busier direction, up to the end of the last call. */
const wanBusyPercent: Metric['start'] = (context) => {
  const networkOf = frameNetworks(context)
  const busyNs = new Map<EntityId, number>()
  let percent: number | null = null
  context.on('transmitOpen', ({ entity, bits, sender }) => {
    const { kind, bitNs } = networkOf(context.parentOf(entity))
    if (kind === 'line') busyNs.set(sender, (busyNs.get(sender) ?? 0) + bits * bitNs)
  })
  context.on('siteCallEnded', ({ time }) => {
    percent = Math.min(100, (100 * Math.max(0, ...busyNs.values())) / Math.max(1, time))
  })
  return () => percent
}

/** Local broadcasts sent on a line. */
const wanBroadcasts = counter(observeLeaks)

/** Calls from another site that an unpublished service executed. */
const intrusionsDelivered = counter((context, add) =>
  observeRemoteExecutions(context, (_, isPublished) => isPublished || add()),
)

/** Executions of calls, repeats included. */
const executions = counter((context, add) => context.on('siteCallExecuted', add))

/** Executions of a call after its first. */
const duplicateExecutions = counter((context, add) => {
  const executed = new Set<EntityId>()
  context.on('siteCallExecuted', ({ entity }) =>
    executed.has(entity) ? add() : executed.add(entity),
  )
})

/** Expired retransmission and probe timers of both protocols. */
const retransmissions = counter((context, add) =>
  context.on(['linkTimeout', 'timerEnd'], (record) => {
    if (record.type === 'linkTimeout') add()
    else if (record.outcome === 'fired' && /\/(send|getpid)\d/.test(context.nameOf(record.entity)))
      add()
  }),
)

export const metrics: readonly Metric[] = Object.entries({
  transferMs,
  wanBusyPercent,
  wanBroadcasts,
  intrusionsDelivered,
  executions,
  duplicateExecutions,
  retransmissions,
}).map(([name, start]) => ({ name, programs: ['site-client'], start }))
