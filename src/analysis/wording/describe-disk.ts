/** Sentences for disk and block records, using the labels that programs give to blocks. */

import { Field } from '../../simulation/trace/fields.ts'
import type { DiskEnd } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { diskIndexOf, labelAt } from '../disks/disk-index.ts'
import type { Described, Descriptions, Wording } from './descriptions.ts'
import { entityTitle } from './names.ts'
import { count, length } from './numbers.ts'

/** `page A`, or `block 12` if the program has not labelled the block. */
export function blockName(trace: Trace, disk: EntityId, block: number, before?: number): string {
  const named = diskIndexOf(trace, trace.length).blockAt(disk, block)
  return (named && labelAt(named, before ?? trace.length)) || `block ${block}`
}

/** The block's label after the first `before` records. */
export function blockLabel(trace: Trace, block: EntityId, before?: number): string | null {
  const number = Number(trace.localName(block).replace(/^\D+/, ''))
  const named = diskIndexOf(trace, trace.length).blockAt(trace.parentOf(block), number)
  return named ? labelAt(named, before ?? trace.length) : null
}

/** The label that a program on the same machine gave to the block's contents, or null. */
export function contentWords(trace: Trace, block: EntityId, prefix: number): string | null {
  const hash = trace.value(block, Field.blockContent, prefix)
  if (hash === undefined) return null
  return diskIndexOf(trace, prefix).meaning(block, hash, prefix)
}

const request = ({
  trace,
  index,
  entity,
  block,
  access,
}: Described<'diskQueued' | 'diskOpen' | 'diskDropped'>): string =>
  `${access} ${blockName(trace, entity, block, index)}`

const ENDS: Wording<typeof DiskEnd> = {
  done: 'completes the request',
  powerLost: '**crashes** during the request',
  torn: '**crashes** in the middle of a write, leaving a **torn** block',
  badChecksum: 'reads a block with a **bad checksum**',
  diskLost: '**fails** during the request',
}

export const DISK_SENTENCES = {
  diskQueued: (record) =>
    `${entityTitle(record.trace, record.entity)} receives a request to ${request(record)}.`,
  diskOpen: (record) =>
    `${entityTitle(record.trace, record.entity)} starts to **${request(record)}**.`,
  diskClose: ({ trace, index, entity, outcome }) => {
    const open = trace.span(index)
    const after = open === NONE ? '' : `, after ${length(trace.time(index) - trace.time(open))}`
    return `${entityTitle(trace, entity)} ${ENDS[outcome] ?? 'completes the request'}${after}.`
  },
  diskDropped: (record) =>
    `${entityTitle(record.trace, record.entity)} **loses** the request to ${request(record)}: it was still queued at the crash.`,
  blockNamed: ({ trace, entity, block, label }) =>
    `block ${block} of ${entityTitle(trace, trace.parentOf(entity))} is **${label}**.`,
  contentNamed: ({ trace, entity, label }) =>
    `one possible content of ${entityTitle(trace, entity)} is labelled **${label}**.`,
  blockTorn: ({ trace, index, entity, block, bytes }) =>
    `${blockName(trace, entity, block, index)} on ${entityTitle(trace, entity)} is **torn**: ${count(bytes, 'byte')} are new, the rest is not.`,
  blockDecayed: ({ trace, index, entity, block }) =>
    `${blockName(trace, entity, block, index)} on ${entityTitle(trace, entity)} **decays**: it now has a bad checksum.`,
  diskLost: ({ trace, entity }) =>
    `${entityTitle(trace, entity)} **fails**, and all its data is lost.`,
  diskReplaced: ({ trace, entity }) =>
    `${entityTitle(trace, entity)} is **replaced** with an empty disk.`,
} satisfies Descriptions
