/** The versioned store under the file interface. Replicas and open transactions both implement it, which lets transactions nest. */
import type { Step } from '../../../../simulation/kernel/api.ts'

export interface EntryVersion {
  readonly path: string
  /** 0 if the name was never used. A deleted file keeps its version, so that a stale replica cannot revive it. */
  readonly version: number
  readonly type: 'file' | 'directory' | 'absent'
}

export interface Entry extends EntryVersion {
  /** One character per byte. */
  readonly data: string
  /** When it was committed; at least UNCOMMITTED_MS until then. */
  readonly modifiedMs: number
  /** Whose command committed it. */
  readonly workstation?: string
}

/** A transaction: it may commit only if nothing that it read or listed has changed. Every written path was read. */
export interface Change {
  readonly reads: readonly (readonly [path: string, version: number])[]
  readonly listed: readonly string[]
  readonly writes: readonly Entry[]
}

export interface Store {
  get(path: string): Step<Entry>
  children(directory: string): Step<readonly EntryVersion[]>
  commit(change: Change): Step
}

export const PATH_BYTES_MAX = 64
/** The prepare record names them all, and must fit in one block. */
export const WRITES_MAX = 48

/** A transaction's own writes are newer than every committed file. What they add to this gives their order. */
export const UNCOMMITTED_MS = 1e9

/** The order of the writes becomes a fraction of a millisecond. */
export const stampEntry = (entry: Entry, commitMs: number): Entry => ({
  ...entry,
  modifiedMs: commitMs + (entry.modifiedMs - UNCOMMITTED_MS) / 65_536,
})

export const absentEntry = (path: string): Entry => ({
  path,
  version: 0,
  type: 'absent',
  data: '',
  modifiedMs: 0,
})
export const entryVersion = ({ path, version, type }: EntryVersion): EntryVersion => ({
  path,
  version,
  type,
})
export const directoryOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/'
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1)

/** The first of the entries that is newer than what the transaction saw of it. */
export function findInvalidatingEntry(entries: Iterable<Entry>, change: Change): Entry | undefined {
  const seen = new Map(change.reads)
  return [...entries].find(
    ({ path, version }) =>
      (seen.has(path) || change.listed.includes(directoryOf(path))) &&
      version > (seen.get(path) ?? 0),
  )
}
