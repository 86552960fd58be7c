/** Describes a machine's memory and disks at one instant, to show what a crash destroys and what survives. */
import { EntityType } from '../../simulation/trace/entities.ts'
import {
  BLOCK_ROLES,
  BLOCK_STATES,
  type BlockRole,
  type BlockState,
  DISK_STATES,
  Field,
  PROCESS_STATES,
} from '../../simulation/trace/fields.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { HostSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { heldBy } from '../variables.ts'
import { diskIndexOf, labelAt } from './disk-index.ts'

export interface RackBlock {
  readonly entity: EntityId
  readonly block: number
  readonly label: string
  readonly role: BlockRole
  readonly state: BlockState
  /** For example, `100` or `torn`. */
  readonly words: string
  /** The head is seeking to this block for a write, or is writing it. */
  readonly writing: boolean
  /** The record that last changed the block, or -1 if it is unchanged since the start. */
  readonly changedAt: RecordIndex
}

interface RackDisk {
  readonly entity: EntityId
  /** For example, `Disk 1`. */
  readonly name: string
  /** For example, `idle`, `writes page A`, `survives` or `lost`. */
  readonly word: string
  readonly lost: boolean
  /** The number of named blocks, and the number of those that are not good. */
  readonly named: number
  readonly bad: number
  /** The first `BLOCKS_MAX` named blocks, in the order in which they were named. */
  readonly blocks: readonly RackBlock[]
}

/** Keeps the cost of moving the cursor independent of the number of blocks. */
export const BLOCKS_MAX = 64

export interface Rack {
  readonly host: EntityId
  /** Whether the memory is intact. A machine without power has none. */
  readonly memory: boolean
  readonly disks: readonly RackDisk[]
}

const STATE_WORDS: Readonly<Record<BlockState, string>> = {
  good: '',
  torn: 'torn',
  decayed: 'decayed',
  blank: 'never written',
  lost: 'lost',
}

/** Returns null for a machine without disks, or whose programs have not yet named a block. */
export function rackAt(trace: Trace, host: HostSetup, prefix: number): Rack | null {
  const { disks } = host
  // Returning early avoids indexing a whole run that has no disks.
  if (!disks) return null
  const index = diskIndexOf(trace, prefix)
  if (!disks.some(({ entity }) => index.namedOf(entity, prefix) > 0)) return null
  const on = trace.value(host.entity, Field.power, prefix) !== 0
  return {
    host: host.entity,
    memory: on,
    disks: disks.map(({ entity, name }) => diskAt(trace, { entity, name }, prefix)),
  }
}

function diskAt(
  trace: Trace,
  { entity, name }: { readonly entity: EntityId; readonly name: string },
  prefix: number,
): RackDisk {
  const index = diskIndexOf(trace, prefix)
  const lost = trace.value(entity, Field.diskHealth, prefix) === 1
  const state = DISK_STATES[trace.value(entity, Field.diskState, prefix) ?? 0] ?? 'idle'
  const open = state === 'idle' || state === 'off' ? undefined : index.lastAccess(entity, prefix)
  const writes = open !== undefined && trace.field(open, 'diskOpen', 'access') === 'write'
  const target = open === undefined ? -1 : trace.field(open, 'diskOpen', 'block')
  const blocks: RackBlock[] = []
  const named = index.namedOf(entity, prefix)
  for (const its of index.blocksOf(entity).slice(0, Math.min(named, BLOCKS_MAX))) {
    const label = labelAt(its, prefix)
    if (label === null) continue
    const block = { entity: its.entity, block: its.block, label }
    blocks.push(blockAt(trace, block, writes && its.block === target, prefix))
  }
  const under = open === undefined ? undefined : index.blockAt(entity, target)
  const busy = (under && labelAt(under, prefix)) ?? `block ${target}`
  const doing = open === undefined ? state : `${writes ? 'writes' : 'reads'} ${busy}`
  const word = lost ? 'lost' : state === 'off' ? 'survives' : doing
  const bad = index.badOf(entity, prefix)
  return { entity, name: capital(name), word, lost, named, bad, blocks }
}

function blockAt(
  trace: Trace,
  block: Pick<RackBlock, 'entity' | 'block' | 'label'>,
  writing: boolean,
  prefix: number,
): RackBlock {
  const { entity } = block
  const state = BLOCK_STATES[trace.value(entity, Field.blockState, prefix) ?? 0] ?? 'good'
  const hash = trace.value(entity, Field.blockContent, prefix) ?? 0
  const meaning = diskIndexOf(trace, prefix).meaning(entity, hash, prefix)
  const role = BLOCK_ROLES[trace.value(entity, Field.blockRole, prefix) ?? 0] ?? 'page'
  const changes = [Field.blockState, Field.blockContent]
    .map((field) => trace.lastChange(entity, field, prefix))
    .filter((record) => {
      if (record === NONE) return false
      const { before, after } = trace.read(record, ['change:blockState', 'change:blockContent'])
      return before !== after
    })
  return {
    ...block,
    role,
    state,
    words: state === 'good' ? (meaning ?? 'unlabelled data') : STATE_WORDS[state],
    writing,
    changedAt: Math.max(-1, ...changes),
  }
}

/** Returns the variables that a machine's programs expose, which exist only in memory. */
export function memoryOf(trace: Trace, host: EntityId, prefix: number): readonly MemoryItem[] {
  const items: MemoryItem[] = []
  for (const process of trace.childrenOf(host)) {
    if (trace.typeOf(process) !== EntityType.process) continue
    for (const variable of trace.childrenOf(process)) {
      if (trace.typeOf(variable) !== EntityType.variable) continue
      const held = heldBy(trace, variable, prefix)
      if (!held || isOver(trace, process, prefix)) continue
      const { words, changedAt } = held
      items.push({ entity: variable, name: trace.localName(variable), words, changedAt })
    }
  }
  return items
}

export interface MemoryItem {
  readonly entity: EntityId
  readonly name: string
  readonly words: string
  readonly changedAt: RecordIndex
}

function isOver(trace: Trace, process: EntityId, prefix: number): boolean {
  return trace.value(process, Field.state, prefix) === DEAD
}
const DEAD = PROCESS_STATES.indexOf('dead')

function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
