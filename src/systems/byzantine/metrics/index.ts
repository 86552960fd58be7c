import { countOf, maxOf } from '../../../metrics/reducers.ts'
import type { FoldContext, Metric } from '../../../trace/fold.ts'
import { metricPerInstance } from '../../../trace/per-instance.ts'
import type { EntityId } from '../../../trace/record.ts'
import type { OrderValue } from '../records.ts'

const programs = ['general']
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

/** Orders sent by all generals, traitors included. */
const messagesSent: Metric = { name: 'messagesSent', programs, start: countOf('orderSent') }

/** Rounds of messages. */
const rounds: Metric = {
  name: 'rounds',
  programs,
  start: maxOf('orderRound', ({ round }) => round),
}

/** How many of the two conditions, agreement and validity, are violated. */
const agreementViolations: Metric = {
  name: 'agreementViolations',
  programs,
  start(context) {
    const violated = violatedConditions(context)
    return () => violated().length
  },
}

/** The violated condition: `neither`, `agreement`, `validity` or `both`. */
const violatedConditionState: Metric = {
  name: 'violatedConditionState',
  programs,
  start(context) {
    const violated = violatedConditions(context)
    return () => (violated().length > 1 ? 'both' : (violated()[0] ?? 'neither'))
  },
}

export const metrics: readonly Metric[] = [
  messagesSent,
  rounds,
  metricPerInstance(ARMY, 'sum', agreementViolations),
  metricPerInstance(ARMY, 'list', violatedConditionState),
]
