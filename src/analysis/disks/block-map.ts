/** Describes a whole disk at one instant: what has happened to each block, and what the head is doing. */
import { DISK_STATES, Field } from '../../simulation/trace/fields.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import type { DiskSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { moment } from '../wording/numbers.ts'
import { BLOCK_MARKS, type BlockMark } from './block-history.ts'
import { diskIndexOf, labelAt } from './disk-index.ts'

/** The most cells that a panel can show distinctly. On a larger disk each cell represents several blocks. */
export const PLACES_MAX = 10_240

export interface BlockMap {
  readonly disk: EntityId
  /** The number of blocks up to the last one ever used. Later blocks are not shown. */
  readonly blocks: number
  readonly perPlace: number
  /** The mark of each cell, as an index into BLOCK_MARKS. It is valid until the next map is requested. */
  readonly places: Uint8Array
  /** How many blocks have each mark, in the order of BLOCK_MARKS. */
  readonly counts: readonly number[]
  /** The block being accessed and whether it is being written, or null if the head is idle. */
  readonly head: { readonly block: number; readonly writes: boolean } | null
  /** The disk has failed. */
  readonly lost: boolean
}

/** Returns null if the disk has never held any data. */
export function blockMapAt(trace: Trace, its: DiskSetup, prefix: number): BlockMap | null {
  const { entity: disk, installed } = its
  const index = diskIndexOf(trace, trace.length)
  const history = index.historyOf(disk)
  const blocks = Math.max(installed, history.top)
  if (blocks === 0) return null
  const states = history.statesAt(prefix, blocks)
  const counts = BLOCK_MARKS.map(() => 0)
  for (let block = 0; block < blocks; block++) {
    const mark = states[block] as number
    counts[mark] = (counts[mark] as number) + 1
  }
  const perPlace = Math.ceil(blocks / PLACES_MAX)
  const places = perPlace === 1 ? states : worstOf(states, perPlace)
  const state = DISK_STATES[trace.value(disk, Field.diskState, prefix) ?? 0] ?? 'idle'
  const open = state === 'idle' || state === 'off' ? undefined : index.lastAccess(disk, prefix)
  const head =
    open === undefined
      ? null
      : {
          block: trace.field(open, 'diskOpen', 'block'),
          writes: trace.field(open, 'diskOpen', 'access') === 'write',
        }
  const lost = trace.value(disk, Field.diskHealth, prefix) === 1
  return { disk, blocks, perPlace, places, counts, head, lost }
}

function worstOf(states: Uint8Array, perPlace: number): Uint8Array {
  const places = new Uint8Array(Math.ceil(states.length / perPlace))
  for (let block = 0; block < states.length; block++) {
    const place = Math.floor(block / perPlace)
    places[place] = Math.max(places[place] as number, states[block] as number)
  }
  return places
}

/** The label shown for each mark. */
export const MARK_WORDS: Readonly<Record<BlockMark, string>> = {
  untouched: 'unchanged',
  read: 'read',
  written: 'written',
  blank: 'never written',
  decayed: 'decayed',
  torn: 'torn',
}

/** Returns text such as `Block 17, account: written at 3.2 ms.` */
export function placeSays(trace: Trace, map: BlockMap, place: number, prefix: number): string {
  const { disk, perPlace, blocks, places, head, lost } = map
  const first = place * perPlace
  const last = Math.min(blocks, first + perPlace) - 1
  const mark = BLOCK_MARKS[places[place] as number] as BlockMark
  const isHead = head !== null && head.block >= first && head.block <= last
  const now = isHead ? ` The head is ${head.writes ? 'writing' : 'reading'} here.` : ''
  const gone = lost ? ' The disk has failed.' : ''
  if (perPlace > 1)
    return `Blocks ${first} to ${last}: ${MARK_WORDS[mark]}${mark === 'untouched' ? '' : ', at least one of them'}.${now}${gone}`
  const named = diskIndexOf(trace, prefix).blockAt(disk, first)
  const label = named && labelAt(named, prefix)
  const name = label ? `Block ${first}, ${label}` : `Block ${first}`
  const done = diskIndexOf(trace, prefix).historyOf(disk).lastOf(first, prefix)
  const when = done ? ` at ${moment(trace.time(done.record))}` : ''
  const again = done && done.mark !== mark ? `, last ${MARK_WORDS[done.mark]}` : ''
  return `${name}: ${MARK_WORDS[mark]}${again}${when}.${now}${gone}`
}

/** Returns the nearest cell in direction `by` with a different mark, or the last cell in that direction. */
export function nextOtherPlace({ places }: BlockMap, from: number, by: 1 | -1): number {
  const here = places[from]
  let at = from
  while (at + by >= 0 && at + by < places.length) {
    at += by
    if (places[at] !== here) return at
  }
  return at
}
