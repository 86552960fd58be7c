import { countOf, lastOf, maxOf, metricsFor } from '../../../simulation/metrics/reducers.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { metricPerInstance } from '../../../simulation/trace/per-instance.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'

const BY_NODES = { 'eden-node': 'nodes', 'eden-client': 'nodes', 'eden-checksite': 'nodes' }
const messagesIn = (contents: string): number[] => contents.split(',').filter(Boolean).map(Number)

/** The mailbox that the checksite could hand out, from its memory or after a reboot from its disk. */
function checkpointed(context: FoldContext): () => string {
  const blocks = new Map<number, string>()
  const opened = new Map<EntityId, number>()
  let hasFailed = false
  let checksite: EntityId = NONE
  let host: EntityId = NONE
  let inMemory: string | null = null
  context.on('diskOpen', ({ entity, block }) => opened.set(context.parentOf(entity), block))
  context.on('ejectStored', ({ entity, contents }) => {
    checksite = entity
    host = context.parentOf(entity)
    inMemory = contents
    blocks.set(opened.get(host) ?? 0, contents)
  })
  context.on('processDestroyed', ({ entity }) => {
    if (entity === checksite) inMemory = null
  })
  context.on(['diskLost', 'diskReplaced', 'blockDecayed', 'blockTorn'], (record) => {
    if (context.parentOf(record.entity) !== host) return
    if (record.type === 'blockDecayed' || record.type === 'blockTorn') blocks.delete(record.block)
    else blocks.clear()
    if (record.type === 'diskLost') hasFailed = true
    if (record.type === 'diskReplaced') hasFailed = false
  })
  // A mailbox only grows, so the union of the blocks is the newer one.
  return () => (hasFailed ? '' : (inMemory ?? [...blocks.values()].join()))
}

export const metrics = metricsFor(['eden-node'], {
  /** Messages in the mailbox at its latest activation. */
  lettersRecovered: metricPerInstance(
    BY_NODES,
    'sum',
    lastOf('ejectActivated', ({ contents }) => messagesIn(contents).length),
  ),

  /** Acknowledged messages that, at the end, neither the current activation nor a usable checkpoint holds. */
  lettersLost: metricPerInstance(BY_NODES, 'sum', (context) => {
    const acknowledged: number[] = []
    const saved = checkpointed(context)
    const active = new Map<EntityId, { epoch: number; contents: string }>()
    let current = 0
    context.on('ejectReturned', ({ message }) => {
      if (message > 0) acknowledged.push(message)
    })
    context.on('ejectAssigned', ({ epoch }) => {
      current = epoch
    })
    context.on(['ejectActivated', 'ejectChanged'], ({ entity, epoch, contents }) =>
      active.set(entity, { epoch, contents }),
    )
    context.on(['ejectDeactivated', 'processDestroyed'], ({ entity }) => active.delete(entity))
    return () => {
      if (acknowledged.length === 0) return null
      const holder = [...active.values()].find(({ epoch }) => epoch === current)
      const kept = new Set(messagesIn(holder?.contents ?? saved()))
      return acknowledged.filter((id) => !kept.has(id)).length
    }
  }),

  /** The most copies of the object that were active at once. */
  incarnations: metricPerInstance(BY_NODES, 'max', (context) => {
    const active = new Set<EntityId>()
    context.on(['ejectDeactivated', 'processDestroyed'], ({ entity }) => active.delete(entity))
    return maxOf('ejectActivated', ({ entity }) => active.add(entity).size)(context)
  }),

  /** From the oldest waiting invocation to the latest reactivation, timeouts included. */
  reactivationMs: metricPerInstance(BY_NODES, 'max', (context) => {
    const waiting = new Map<EntityId, number>()
    context.on('ejectInvoked', ({ entity, time }) => waiting.set(entity, time))
    context.on(['ejectReturned', 'ejectUnavailable', 'processDestroyed'], ({ entity }) =>
      waiting.delete(entity),
    )
    const last = lastOf('ejectActivated', ({ epoch, time }) =>
      epoch > 1 ? (time - Math.min(time, ...waiting.values())) / 1e6 : 0,
    )(context)
    return (endNs) => last(endNs) || null
  }),

  /** Checkpoints that the checksite acknowledged. */
  checkpoints: metricPerInstance(BY_NODES, 'sum', countOf('ejectCheckpointed')),
})
