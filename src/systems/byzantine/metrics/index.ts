import { countOf, maxOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import type { OrderValue } from '../records.ts'

const ARMY = { general: 'generals' }

function violatedConditions(context: FoldContext): () => string[] {
  const loyal = new Map<EntityId, number>()
  const decisions = new Set<OrderValue>()
  let commanded: OrderValue | undefined
  context.on('generalStarted', ({ entity, general, loyalty }) => {
    if (loyalty === 'loyal') loyal.set(entity, general)
  })
  context.on('generalDecided', ({ entity, order }) => {
    if (loyal.get(entity) === 1) commanded = order
    else if (loyal.has(entity)) decisions.add(order)
  })
  return () => [
    ...(decisions.size > 1 ? ['agreement'] : []),
    ...(commanded && [...decisions].some((each) => each !== commanded) ? ['validity'] : []),
  ]
}

export const metrics = metricsFor(['general'], {
  /** Orders sent by all generals, traitors included. */
  messagesSent: countOf('orderSent'),
  /** Orders that their receivers rejected. */
  ordersRejected: countOf('orderRejected'),
  /** Rounds of messages. */
  rounds: maxOf('orderRound', ({ round }) => round),

  /** How many of the two conditions, agreement and validity, are violated. */
  agreementViolations: metricPerInstance(ARMY, 'sum', (context) => {
    const violated = violatedConditions(context)
    return () => violated().length
  }),

  /** The violated condition: `neither`, `agreement`, `validity` or `both`. */
  violatedConditionState: metricPerInstance(ARMY, 'list', (context) => {
    const violated = violatedConditions(context)
    return () => (violated().length > 1 ? 'both' : (violated()[0] ?? 'neither'))
  }),
})
