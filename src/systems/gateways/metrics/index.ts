import { counting, countOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import { frameNetworks } from '../../../simulation/trace/networks.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { observeLeaks, observeRemoteExecutions } from '../../../simulation/trace/sites.ts'

export const metrics = metricsFor(['site-client'], {
  /** Mean duration of the successful calls. */
  transferMs(context) {
    const began = new Map<EntityId, number>()
    const times: number[] = []
    context.on('siteCallBegan', ({ entity, time }) => began.set(entity, time))
    context.on('siteCallEnded', ({ entity, time, outcome }) => {
      if (outcome === 'ok') times.push(time - (began.get(entity) ?? 0))
    })
    return () =>
      times.length > 0 ? times.reduce((sum, each) => sum + each) / times.length / 1e6 : null
  },

  /** Utilisation of the line’s busier direction, up to the end of the last call. */
  wanBusyPercent(context) {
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
  },

  /** Local broadcasts sent on a line. */
  wanBroadcasts: counting(observeLeaks),

  /** Calls from another site that an unpublished service executed. */
  intrusionsDelivered: counting((context, add) =>
    observeRemoteExecutions(context, (_, isPublished) => isPublished || add()),
  ),

  /** Executions of calls, repeats included. */
  executions: countOf('siteCallExecuted'),

  /** Executions of a call after its first. */
  duplicateExecutions: counting((context, add) => {
    const executed = new Set<EntityId>()
    context.on('siteCallExecuted', ({ entity }) =>
      executed.has(entity) ? add() : executed.add(entity),
    )
  }),

  /** Expired retransmission and probe timers of both protocols. */
  retransmissions: counting((context, add) =>
    context.on(['linkTimeout', 'timerEnd'], (record) => {
      if (record.type === 'linkTimeout') add()
      else if (
        record.outcome === 'fired' &&
        /\/(send|getpid)\d/.test(context.nameOf(record.entity))
      )
        add()
    }),
  ),
})
