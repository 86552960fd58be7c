/** Notes the messages whose way a picture cannot read from the records of their sending and their end. */
import type { DeliveryNote } from '../trace/deliveries.ts'
import type { Cluster } from './cluster.ts'
import type { Faults } from './faults.ts'
import type { RecordedHost, Recorder } from './recorder.ts'

export function deliveryNotes(
  cluster: Cluster,
  faults: Faults,
  { hosts }: Recorder,
): DeliveryNote[] {
  const notes: DeliveryNote[] = []
  for (const { entity, sender, deliveries } of cluster.log)
    for (const delivery of deliveries) {
      const { receiver, plannedNs, endedNs } = delivery
      const isReliable = cluster.network.isReliable(sender, receiver)
      if (endedNs === plannedNs && !isReliable) continue
      notes.push({
        message: entity,
        sender: (hosts[sender.place] as RecordedHost).entity,
        receiver: (hosts[receiver.place] as RecordedHost).entity,
        plannedNs,
        standstills: faults.standstills.get(delivery) ?? [],
        keepsOrder: !cluster.protocol.claims.reordering,
        isReliable,
      })
    }
  return notes
}
