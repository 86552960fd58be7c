/** Best-effort delivery: a packet arrives if a path exists, routing has had time to converge, and no queue overflows. */

import type {
  Checker,
  EntityId,
  Faults,
  FoldContext,
  RecordHead,
} from '../../../simulation/checks/api.ts'
import { livenessCheck, networksOf, partitionMetre } from '../../../simulation/checks/api.ts'
import { Losses } from './losses.ts'

/** Whether working lines and gateways connect two processes now. */
function watchPaths(
  context: FoldContext,
  faults: Faults,
): (from: EntityId, to: EntityId) => boolean {
  const partitions = new Map<EntityId, number[]>()
  context.on('cableCut', (partition) =>
    partitions.set(partition.entity, [
      ...(partitions.get(partition.entity) ?? []),
      partitionMetre(partition),
    ]),
  )
  context.on('cableHealed', ({ entity }) => partitions.delete(entity))
  const forwards = (at: EntityId): boolean =>
    !faults.isDown(at) &&
    ![...faults.terminated].some((each) => faults.hostOf(each) === at && faults.obstacle(at, each))
  return (from, to) => {
    const reached = new Set([faults.hostOf(from)])
    for (const at of reached)
      for (const { entity, kind, attachments } of networksOf(context.setup)) {
        const own = attachments.find((each) => each.host === at)
        if (!own) continue
        for (const other of attachments) {
          const isPartitioned = partitions
            .get(entity)
            ?.some((metre) => kind !== 'bus' || (metre - own.metre) * (metre - other.metre) <= 0)
          if (!isPartitioned && !faults.areIsolated(at, other.host) && forwards(other.host))
            reached.add(other.host)
        }
      }
    return reached.has(faults.hostOf(to))
  }
}

export function deliveryCheck(
  names: Pick<Checker, 'id' | 'label' | 'says'>,
  deadlineMs: number,
): Checker {
  return livenessCheck({
    ...names,
    deadlineMs,
    track(context, operations, faults) {
      const isConnected = watchPaths(context, faults)
      const losses = new Losses(context, faults)
      const receivers = new Map<EntityId, EntityId[]>()
      context.on('pupSent', (at) => {
        const { entity, recipient } = at
        receivers.set(entity, [...(receivers.get(entity) ?? []), faults.hostOf(recipient)])
        const [from, to] = [entity, recipient].map((each) => context.nameOf(faults.hostOf(each)))
        const noPath = isConnected(entity, recipient)
          ? null
          : {
              limit: 'no-path',
              says: `No working path led from ${from} to ${to} when it was sent.`,
            }
        const packet = context.localName(entity).replace(/^data/, 'packet').replace(/\d+$/, ' $&')
        operations.begin([entity, faults.hostOf(recipient)], at, {
          client: context.parentOf(entity),
          what: packet,
          unfinished: `${context.nameOf(context.parentOf(entity))}’s ${packet} has not reached ${to}.`,
          limit: () => noPath ?? losses.explain(entity, recipient),
        })
      })
      const seen = (entity: EntityId, at: RecordHead): void => {
        for (const receiver of receivers.get(entity) ?? [])
          operations.progress([entity, receiver], at)
      }
      context.on(['pupForwarded', 'pupDiscarded'], (at) => seen(at.entity, at))
      context.on(['frameDone', 'frameDropped', 'lost'], (at) =>
        seen(context.parentOf(at.entity), at),
      )
      context.on('pupDelivered', ({ entity, recipient }) =>
        operations.finish([entity, faults.hostOf(recipient)]),
      )
      context.on('circuitCall', (at) => {
        if (at.state === 'calling') operations.begin([at.entity], at, { what: 'the call set-up' })
        else operations.finish([at.entity])
      })
    },
  })
}
