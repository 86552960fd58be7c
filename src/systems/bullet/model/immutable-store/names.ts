/** A file server's name table. Two blocks are written in turn, so that a torn write leaves the previous table. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import {
  DiskRead,
  DiskWrite,
  Emit,
  NameBlock,
  NameContent,
  State,
} from '../../../../simulation/kernel/api.ts'
import { Field } from '../../../../simulation/trace/fields.ts'
import { type Names, NO_NAMES, nameBlocks, namesMax, namesOf, readNames } from './disk-layout.ts'
import { versionName } from './identifiers.ts'

/** The first name's version, as shown in the inspector. It survives a crash. */
const SHOWN = 1
export const NAME_OBJECT = { type: 'copy', name: 'name' } as const
/** The version that a reader has in memory. */
export const FILE_OBJECT = { type: 'copy', name: 'file' } as const

/** For the observer: what a name denotes at this server from now on. */
export function* traceName(name: number, version: number): Step<void> {
  yield* Emit('nameLinked', { entry: name, version })
  if (name === SHOWN) yield* State(NAME_OBJECT, Field.denotes, version, null)
}

export class NameTable {
  private readonly slots: number
  private names: Names

  private constructor(slots: number, names: Names) {
    this.slots = slots
    this.names = names
  }

  static *mount(slots: number): Step<NameTable> {
    let newest = NO_NAMES
    for (const [i, block] of nameBlocks(slots).entries()) {
      yield* NameBlock(block, `names ${i + 1}`)
      const found = readNames((yield* DiskRead(block)).bytes)
      if (found.number > newest.number) newest = found
    }
    const table = new NameTable(slots, newest)
    for (const [name, version] of newest.versions) yield* traceName(name, version)
    return table
  }

  /** 0 where it denotes nothing. */
  get(name: number): number {
    return this.names.versions.get(name) ?? 0
  }

  /** A version of 0 takes the name away. False where there is no room or no disk. */
  *link(name: number, version: number, blockBytes: number): Step<boolean> {
    const versions = new Map(this.names.versions)
    if (version === 0) versions.delete(name)
    else versions.set(name, version)
    if (versions.size > namesMax(blockBytes)) return false
    const next: Names = { number: this.names.number + 1, versions }
    const block = nameBlocks(this.slots)[next.number % 2] as number
    const bytes = namesOf(next)
    const says = [...versions].map(([each, its]) => `${each} → ${versionName(its)}`).join(', ')
    yield* NameContent(block, bytes, says || 'none')
    if ((yield* DiskWrite(block, bytes)).status !== 'good') return false
    this.names = next
    yield* traceName(name, version)
    return true
  }

  get denoted(): ReadonlySet<number> {
    return new Set(this.names.versions.values())
  }
}
