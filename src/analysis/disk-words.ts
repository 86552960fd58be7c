/** Sentences of disks and their blocks, and the names that programs have given to them. */

import { Field } from '../trace/fields.ts'
import { DiskEnd } from '../trace/kinds.ts'
import { type EntityId, NONE } from '../trace/record.ts'
import type { Trace } from '../trace/trace.ts'
import { diskIndexOf, labelAt } from './disks/disk-index.ts'
import { entityTitle } from './names.ts'
import { count, length } from './numbers.ts'
import type { Say, Told } from './told.ts'

/** `page A`, or `block 12` where the program has not said what it keeps there. */
export function blockName(trace: Trace, disk: EntityId, block: number, before?: number): string {
  const named = diskIndexOf(trace, trace.length).blockAt(disk, block)
  return (named && labelAt(named, before ?? trace.length)) || `block ${block}`
}

/** What the program calls a block, as it has said in the first `before` records. */
export function blockLabel(trace: Trace, block: EntityId, before?: number): string | null {
  const number = Number(trace.localName(block).replace(/^\D+/, ''))
  const named = diskIndexOf(trace, trace.length).blockAt(trace.parentOf(block), number)
  return named ? labelAt(named, before ?? trace.length) : null
}

/** What the bytes in a block say, as a program on its machine has explained them; null where none has. */
export function contentWords(trace: Trace, block: EntityId, prefix: number): string | null {
  const hash = trace.value(block, Field.blockContent, prefix)
  if (hash === undefined) return null
  return diskIndexOf(trace, prefix).meaning(block, hash, prefix)
}

const access = ({ trace, index, entity, a, b }: Told): string =>
  `${b === 1 ? 'write' : 'read'} ${blockName(trace, entity, a, index)}`

const ENDS: Readonly<Record<number, string>> = {
  [DiskEnd.done]: 'completes the request',
  [DiskEnd.powerLost]: '**crashes** during the request',
  [DiskEnd.torn]: '**crashes** in the middle of a write, leaving a **torn** block',
  [DiskEnd.badChecksum]: 'reads a block with a **bad checksum**',
  [DiskEnd.diskLost]: '**fails** during the request',
}

type Disks =
  | 'diskQueued'
  | 'diskOpen'
  | 'diskClose'
  | 'diskDropped'
  | 'blockNamed'
  | 'contentNamed'
  | 'blockTorn'
  | 'blockDecayed'
  | 'diskLost'
  | 'diskReplaced'

export const DISK_SENTENCES: Readonly<Record<Disks, Say>> = {
  diskQueued: (told) =>
    `${entityTitle(told.trace, told.entity)} receives a request to ${access(told)}.`,
  diskOpen: (told) => `${entityTitle(told.trace, told.entity)} starts to **${access(told)}**.`,
  diskClose: ({ trace, index, entity, a }) => {
    const open = trace.span(index)
    const after = open === NONE ? '' : `, after ${length(trace.time(index) - trace.time(open))}`
    return `${entityTitle(trace, entity)} ${ENDS[a] ?? 'completes the request'}${after}.`
  },
  diskDropped: (told) =>
    `${entityTitle(told.trace, told.entity)} **loses** the request to ${access(told)}: it was still queued at the crash.`,
  blockNamed: ({ trace, entity, a, b }) =>
    `block ${a} of ${entityTitle(trace, trace.parentOf(entity))} is **${trace.string(b)}**.`,
  contentNamed: ({ trace, entity, b }) =>
    `one possible content of ${entityTitle(trace, entity)} is labelled **${trace.string(b)}**.`,
  blockTorn: ({ trace, index, entity, a, b }) =>
    `${blockName(trace, entity, a, index)} on ${entityTitle(trace, entity)} is **torn**: ${count(b, 'byte')} are new, the rest is not.`,
  blockDecayed: ({ trace, index, entity, a }) =>
    `${blockName(trace, entity, a, index)} on ${entityTitle(trace, entity)} **decays**: it now has a bad checksum.`,
  diskLost: ({ trace, entity }) =>
    `${entityTitle(trace, entity)} **fails**, and all its data is lost.`,
  diskReplaced: ({ trace, entity }) =>
    `${entityTitle(trace, entity)} is **replaced** with an empty disk.`,
}
