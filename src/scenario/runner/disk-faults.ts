/** What a student does to a disk: a block decays, a write is spoiled or interrupted, the whole is lost, a new one takes its place. */
import { BadInput } from '../../simulation/engine/assert.ts'
import type { Simulation } from '../../simulation/engine/simulation.ts'
import type { Disk } from '../../simulation/hardware/disk/disk.ts'
import type { Kernel } from '../../simulation/kernel/kernel.ts'
import type { ActionWith } from '../../simulation/trace/actions.ts'
import type { RecordIndex } from '../../simulation/trace/record.ts'
import type { Intervention } from '../../simulation/trace/run-inputs.ts'
import type { Machines } from './build-machines.ts'

/** `missing`: marks the intervention as one that found nothing to act on, or takes that back. */
export function diskFault(
  sim: Simulation,
  room: Machines,
  action: ActionWith<{ target: 'disk' }>,
  what: Intervention,
  missing: (is: boolean) => void,
): (record: RecordIndex) => void {
  const { disk, kernel } = diskOf(sim, room, what)
  if (action === 'wreck') return () => missing(!disk.lose())
  if (action === 'replace') return () => disk.replace()
  if (action === 'tear')
    return (record) => {
      missing(true)
      disk.spoilNextWrite(record, () => missing(false))
    }
  if (action === 'interrupt')
    return (record) => {
      missing(true)
      disk.powerCut = () => {
        disk.powerCut = null
        missing(false)
        sim.cause = record
        kernel.machine.crash()
      }
    }
  const block = Math.round(what.amount ?? 0)
  if (block < disk.blocks) return () => missing(!disk.decay(block))
  throw new BadInput(
    `${what.target} has no block ${block}: its blocks are 0 to ${disk.blocks - 1}.`,
  )
}

function diskOf(
  sim: Simulation,
  room: Machines,
  { action, target }: Intervention,
): { disk: Disk; kernel: Kernel } {
  for (const kernel of room.kernels)
    for (const disk of kernel.disks)
      if (sim.entities.nameOf(disk.entity) === target) return { disk, kernel }
  throw new BadInput(`“${action}” names no disk of this scenario: “${target}”.`)
}
