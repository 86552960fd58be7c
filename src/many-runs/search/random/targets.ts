/** Everything that the page lets a user inject a fault into, collected from a baseline run. */
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import type { RunSetup } from '../../../simulation/trace/setup.ts'
import { type Baseline, watchBaseline } from './baseline.ts'

export interface Targets extends Pick<Baseline, 'disks' | 'instants'> {
  readonly setup: RunSetup
  readonly processes: readonly string[]
  /** Start times of transmissions. */
  readonly transmissions: readonly number[]
}

/** `guests` names the processes created at run time that a user may destroy. */
export function watchTargets(context: FoldContext, guests: readonly string[]): () => Targets {
  const { setup } = context
  const baseline = watchBaseline(context)
  const processes = new Set(
    setup.hosts.flatMap((host) => host.processes.map((name) => `${host.name}.${name}`)),
  )
  const transmissions: number[] = []
  context.on('transmitOpen', ({ time }) => transmissions.push(time))
  context.on('processCreated', ({ entity }) => {
    if (guests.includes(context.localName(entity))) processes.add(context.nameOf(entity))
  })
  return () => {
    const { disks, instants } = baseline()
    return {
      setup,
      disks: setup.hosts
        .flatMap((host) => host.disks ?? [])
        .map(({ entity }) => context.nameOf(entity))
        .map((name) => disks.find((disk) => disk.name === name) ?? { name, blocks: [0] }),
      instants: instants.length > 0 ? instants : transmissions,
      processes: [...processes],
      transmissions,
    }
  }
}
