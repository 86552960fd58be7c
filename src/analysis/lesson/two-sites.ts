/** Two Ethernets with one gateway are divided by any cut, as a single cable is. */
import { networkOf } from '../../simulation/trace/networks.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Partition } from './model.ts'

/** Gives each cut its sides, and lists an isolation once even if it divides both cables. */
export function acrossSites(partitions: readonly Partition[], setup: RunSetup): Partition[] {
  const gateway = setup.hosts.find(({ role }) => role === 'gateway')?.entity
  return partitions.flatMap((partition, i) => {
    if (partition.isolated) return partitions[i - 1]?.at === partition.at ? [] : partition
    const { attachments } = networkOf(setup, partition.network)
    const metreOf = (entity?: number): number | undefined =>
      attachments.find(({ host }) => host === entity)?.metre
    // The other site is on the gateway's side.
    const beyond = setup.hosts
      .map(({ entity }) => entity)
      .filter((host) => (metreOf(host) ?? metreOf(gateway) ?? 0) >= partition.metre)
    return { ...partition, beyond }
  })
}
