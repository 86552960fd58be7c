/** Fault targets and event times, collected from a run without added faults. */
import { EntityType } from '../../../simulation/trace/entities.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { type EntityId, NONE } from '../../../simulation/trace/record.ts'
import type { RunSetup } from '../../../simulation/trace/setup.ts'

export interface Baseline {
  readonly hosts: readonly { readonly name: string; readonly metre: number }[]
  readonly disks: readonly BaselineDisk[]
  readonly metres: number
  /** Distinct event times in ns, ascending. */
  readonly instants: readonly number[]
  readonly frames: number
  /** Time of the last event. */
  readonly endNs: number
  /** Disk writes, from the command to the last bit. */
  readonly writes: readonly {
    readonly host: string
    readonly fromNs: number
    readonly toNs: number
  }[]
}
export interface BaselineDisk {
  readonly name: string
  /** In order of first access. */
  readonly blocks: readonly number[]
}

const ACTIVITY = [
  'sendOpen',
  'sendClose',
  'received',
  'replied',
  'executed',
  'packetOut',
  'packetIn',
  'burstOpen',
  'burstClose',
  'diskOpen',
  'diskClose',
  'handlerRan',
] as const

/** Call the returned function after the run. */
export function watchBaseline(context: FoldContext): () => Baseline {
  const { setup } = context
  const instants: number[] = []
  const writes: Baseline['writes'][number][] = []
  const writing = new Map<EntityId, number>()
  const blocks = new Map<EntityId, Set<number>>()
  let frames = 0
  context.on(ACTIVITY, ({ time }) => {
    if (instants[instants.length - 1] !== time) instants.push(time)
  })
  context.on('packetOut', () => {
    frames++
  })
  context.on('diskOpen', ({ entity, time, block, access }) => {
    if (access === 'write') writing.set(entity, time)
    blocks.set(entity, (blocks.get(entity) ?? new Set<number>()).add(block))
  })
  context.on('diskClose', ({ entity, time }) => {
    const fromNs = writing.get(entity)
    writing.delete(entity)
    if (fromNs !== undefined) writes.push({ host: hostOf(context, entity), fromNs, toNs: time })
  })
  return () => ({
    ...placesOf(setup),
    disks: [...blocks].map(([disk, its]) => ({ name: context.nameOf(disk), blocks: [...its] })),
    instants,
    frames,
    endNs: instants[instants.length - 1] ?? 0,
    writes,
  })
}

function placesOf({ hosts, cable }: RunSetup): Pick<Baseline, 'hosts' | 'metres'> {
  return { hosts: hosts.map(({ name, metre }) => ({ name, metre })), metres: cable.metres }
}

export function hostOf(context: FoldContext, entity: EntityId): string {
  let at = entity
  while (at !== NONE && context.typeOf(at) !== EntityType.host) at = context.parentOf(at)
  return at === NONE ? '' : context.localName(at)
}
