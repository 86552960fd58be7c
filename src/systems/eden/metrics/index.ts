import { countOf, lastOf, maxOf } from '../../../metrics/reducers.ts'
import type { Metric } from '../../../trace/fold.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import type { EntityId } from '../../../trace/record.ts'

const programs = ['eden-node']
const messagesIn = (contents: string): number[] => contents.split(',').filter(Boolean).map(Number)

/** Messages in the mailbox at its latest activation. */
const lettersRecovered: Metric = {
  name: 'lettersRecovered',
  programs,
  start: lastOf('ejectActivated', ({ contents }) => messagesIn(contents).length),
}

/** Acknowledged messages that were missing at the latest activation. */
const lettersLost: Metric = {
  name: 'lettersLost',
  programs,
  start(context) {
    const acknowledged: number[] = []
    context.on('ejectReturned', ({ message }) => {
      if (message > 0) acknowledged.push(message)
    })
    return lastOf('ejectActivated', ({ contents }) => {
      const restored = new Set(messagesIn(contents))
      return acknowledged.filter((id) => !restored.has(id)).length
    })(context)
  },
}

/** The most copies of the object that were active at once. */
const incarnations: Metric = {
  name: 'incarnations',
  programs,
  start(context) {
    const active = new Set<EntityId>()
    context.on(['ejectDeactivated', 'processDestroyed'], ({ entity }) => active.delete(entity))
    return maxOf('ejectActivated', ({ entity }) => active.add(entity).size)(context)
  },
}

/** From the oldest waiting invocation to the latest reactivation, timeouts included. */
const reactivationMs: Metric = {
  name: 'reactivationMs',
  programs,
  start(context) {
    const waiting = new Map<EntityId, number>()
    context.on('ejectInvoked', ({ entity, time }) => waiting.set(entity, time))
    context.on(['ejectReturned', 'ejectUnavailable', 'processDestroyed'], ({ entity }) =>
      waiting.delete(entity),
    )
    const last = lastOf('ejectActivated', ({ epoch, time }) =>
      epoch > 1 ? (time - Math.min(time, ...waiting.values())) / 1e6 : 0,
    )(context)
    return (endNs) => last(endNs) || null
  },
}

/** Checkpoints that the checksite acknowledged. */
const checkpoints: Metric = {
  name: 'checkpoints',
  programs,
  start: countOf('ejectCheckpointed'),
}

export const metrics: readonly Metric[] = [
  lettersRecovered,
  lettersLost,
  incarnations,
  reactivationMs,
  checkpoints,
].map((metric) =>
  metricPerInstance(
    { 'eden-node': 'nodes', 'eden-client': 'nodes' },
    [incarnations, reactivationMs].includes(metric) ? 'max' : 'sum',
    metric,
  ),
)
