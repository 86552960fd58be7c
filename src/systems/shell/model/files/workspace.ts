/** A transaction's private workspace: reads are remembered and writes are held back until it commits to its parent. */

import type { Step } from '../../../../simulation/kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import {
  type Change,
  directoryOf,
  type Entry,
  type EntryVersion,
  entryVersion,
  findInvalidatingEntry,
  type Store,
  UNCOMMITTED_MS,
  WRITES_MAX,
} from './store.ts'

export class Workspace implements Store {
  readonly parent: Store
  private readonly versions = new Map<string, number>()
  private readonly cache = new Map<string, Entry>()
  private readonly listings = new Map<string, readonly EntryVersion[]>()
  private readonly writes = new Map<string, Entry>()

  constructor(parent: Store) {
    this.parent = parent
  }

  *get(path: string): Step<Entry> {
    const known = this.writes.get(path) ?? this.cache.get(path)
    if (known) return known
    const entry = yield* this.parent.get(path)
    this.cache.set(path, entry)
    this.saw(entry)
    return entry
  }

  *children(directory: string): Step<readonly EntryVersion[]> {
    const listed = this.listings.get(directory) ?? (yield* this.parent.children(directory))
    for (const entry of listed) this.saw(entry)
    this.listings.set(directory, listed)
    const written = [...this.writes.values()].filter(({ path }) => directoryOf(path) === directory)
    return [...listed.filter(({ path }) => !this.writes.has(path)), ...written.map(entryVersion)]
  }

  /** The first observation counts, including a name's absence from a listing. */
  private saw({ path, version }: EntryVersion): void {
    if (!this.versions.has(path))
      this.versions.set(path, this.listings.has(directoryOf(path)) ? 0 : version)
  }

  *put(path: string, type: Entry['type'], data = ''): Step {
    const { version } = yield* this.get(path)
    this.writes.set(path, { path, version: version + 1, type, data, modifiedMs: UNCOMMITTED_MS })
  }

  /** Takes over the writes of a nested transaction. */
  *commit(change: Change): Step {
    const newer = findInvalidatingEntry(this.writes.values(), change)
    if (newer) throw new FileError('conflict', '', `another command changed ${newer.path}`)
    const paths = new Set([...this.writes.keys(), ...change.writes.map(({ path }) => path)])
    if (paths.size > WRITES_MAX) throw new FileError('transactionTooLarge')
    for (const entry of change.writes) this.writes.set(entry.path, entry)
  }

  /** With `discard`, only checks that the reads were consistent. */
  *finish(discard = false): Step {
    const writes = discard
      ? []
      : [...this.writes.values()].map((entry) => ({
          ...entry,
          version: (this.versions.get(entry.path) ?? 0) + 1,
        }))
    if (writes.length > WRITES_MAX) throw new FileError('transactionTooLarge')
    // A single read is atomic already.
    if (writes.length === 0 && this.versions.size <= 1 && this.listings.size === 0) return
    yield* this.parent.commit({
      reads: [...this.versions],
      listed: [...this.listings.keys()],
      writes,
    })
  }
}
