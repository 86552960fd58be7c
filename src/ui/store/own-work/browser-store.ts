/**
 * The lectures, the scenarios or the challenges that this browser keeps, as a list under one key. It loses nothing to a
 * second tab, a full storage or another version.
 */

import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { checksum } from '../../../sharing/links/encoding.ts'
import type { FormerEntry } from '../../../sharing/upgrade/former-storage.ts'
import { readPreference, recallOfLecture, rememberOfLecture, writePreference } from '../memory.ts'
import { newId } from '../new-id.ts'
import { askForPersistentStorage } from './persistent-storage.ts'

/** Each keystroke makes a version. One that has been forgotten counts as an edit from elsewhere, and so is kept as a copy. */
const VERSIONS_MAX = 5000

interface Named {
  /** A lecture of an earlier release gets its id when it is first opened. */
  readonly id?: string
}

export type Kept<Entry> = Entry & { readonly id: string }

/** What differs between lectures, scenarios and challenges. */
export interface WorkKind<Entry> {
  readonly noun: string
  /** How its author makes a copy outside the browser, as a sentence. */
  readonly advice: string
  readonly key: string
  /** The key in the tab's storage, which holds what the browser's has refused. */
  readonly unsavedKey: string
  /** The entry in today's form, or null if it is damaged or needs a newer release. */
  read(stored: unknown): Entry | null
  /** Names what an author edits, whether it was read from the storage, a link or a file. */
  versionOf(entry: Entry): string
  /** The entry under another id. Its title may get the remark, so that it differs from those of the `others`. */
  copyOf(entry: Entry, id: string, remark: string, others: readonly Entry[]): Kept<Entry>
  /** What earlier releases stored under other keys, which begin with `prefix`. */
  readonly former?: { readonly prefix: string; entries(): readonly FormerEntry[] }
}

interface Stored<Entry> {
  readonly entries: readonly Entry[]
  /** The index of the entry that was opened or edited last. */
  readonly current: number
  /** The versions that each entry has had in this browser, by its id. They are oldest first, with spaces between them. */
  readonly versions: Readonly<Record<string, string>>
  /** The time of each entry's last edit by its id, in milliseconds since 1970. Earlier releases stored none. */
  readonly editedAt: Readonly<Record<string, number>>
  /** Entries that this release cannot read; they are written back as they are. */
  readonly unread: readonly unknown[]
  /** The checksums of the former entries that have been taken over. */
  readonly migrated: string
}

export interface State<Entry> extends Stored<Entry> {
  /** The entry at `current`. */
  readonly contents: Entry | undefined
  readonly isSaved: boolean
}

/** An entry's new contents, or null if it is deleted. */
interface Change<Entry> {
  readonly id: string
  readonly entry: Entry | null
  /** The versions that it replaces, and its own. */
  readonly versions: string
  readonly editedAt: number
}

/** The list is stored as `lectures`, whatever it holds. A text that is no such list becomes its only entry, and so is kept. */
function parsed(text: string | null): { list: unknown[]; [field: string]: unknown } {
  if (text === null) return { list: [] }
  try {
    const { lectures, ...fields } = JSON.parse(text)
    return Array.isArray(lectures) ? { ...fields, list: lectures } : { list: [text] }
  } catch {
    return { list: [text] }
  }
}

const valuesOfType = <Value>(record: unknown, type: string): Record<string, Value> =>
  Object.fromEntries(
    Object.entries<Value>(Object(record)).filter(([, each]) => typeof each === type),
  )

export class BrowserStore<Entry extends Named> {
  readonly useContents: UseBoundStore<StoreApi<State<Entry>>>
  readonly kind: WorkKind<Entry>
  /** Holds the refused changes if the tab's storage refuses them too. */
  private inMemory: string | null = null

  constructor(kind: WorkKind<Entry>) {
    this.kind = kind
    this.useContents = create<State<Entry>>(() => this.latest())
    globalThis.addEventListener?.('storage', ({ key }) => {
      const isOurs = key?.endsWith(kind.key) || (kind.former && key?.includes(kind.former.prefix))
      // Without a key, the whole storage has been cleared.
      if (isOurs || key === null) this.useContents.setState(this.latest())
    })
  }

  /** Reads the storage each time, because another tab may have changed it. */
  latest(changes = this.refused()): State<Entry> {
    const its = changes.reduce((all, change) => this.withChange(all, change), this.stored())
    const current = Math.max(0, Math.min(its.current, its.entries.length - 1))
    return { ...its, current, contents: its.entries[current], isSaved: changes.length === 0 }
  }

  find(id: string | undefined): Kept<Entry> | undefined {
    return this.latest().entries.find(
      (each): each is Kept<Entry> => id !== undefined && each.id === id,
    )
  }

  /** The stored entry that this one is a version of, whether the latest or an earlier one. It may have been kept as a copy. */
  latestOf(entry: Entry): Entry | undefined {
    const { entries, versions } = this.latest()
    const found = entries.filter((each) => this.hasVersion(versions[each.id ?? ''], entry))
    const same = entries.filter((each) => this.isSame(each, entry))
    return [...same, ...found].find(({ id }) => id === entry.id) ?? same[0] ?? found[0]
  }

  isSame(one: Entry, other: Entry | undefined): boolean {
    return other !== undefined && this.kind.versionOf(one) === this.kind.versionOf(other)
  }

  /** Whether the storage has another version under this id than `base`, such as another tab's or another computer's. */
  hasOtherThan(id: string | undefined, base: Entry | undefined): boolean {
    const stored = this.find(id)
    return stored !== undefined && !this.isSame(stored, base)
  }

  /** An edit replaces only `base`, the version that it was made to. Beside any other it is kept as a copy, with a new id. */
  keepEdit(edited: Entry, base: Entry | undefined): Kept<Entry> {
    const isCopy = this.hasOtherThan(edited.id, base) && this.hasOtherThan(edited.id, edited)
    return this.keep(
      isCopy ? this.kind.copyOf(edited, newId(), 'copy', this.latest().entries) : edited,
    )
  }

  /**
   * Stores an entry in place of any with its id, and makes it the current one. `former` is a version that it comes
   * from, but that has another id or none.
   */
  keep(entry: Entry, former: Entry = entry): Kept<Entry> {
    const kept = { ...entry, id: entry.id ?? newId() }
    const { entries, versions, editedAt } = this.latest()
    const earlier = Object.hasOwn(versions, kept.id) ? (versions[kept.id] ?? '').split(' ') : []
    const replaced = entries.filter(({ id }) => id === kept.id)
    const all = new Set([...earlier, ...[...replaced, former, kept].map(this.kind.versionOf)])
    this.write({
      id: kept.id,
      entry: kept,
      versions: [...all].slice(-VERSIONS_MAX).join(' '),
      editedAt: this.isSame(kept, replaced[0]) ? (editedAt[kept.id] ?? 0) : Date.now(),
    })
    return kept
  }

  /** Returns the function that brings the entry back. */
  delete(id: string): () => void {
    const [entry, { versions, editedAt }] = [this.find(id), this.latest()]
    if (!entry) return () => undefined
    const own = this.kind.versionOf(entry)
    const change = { id, versions: `${versions[id] ?? ''} ${own}`, editedAt: editedAt[id] ?? 0 }
    this.write({ ...change, entry: null })
    return () => this.write({ ...change, entry })
  }

  private hasVersion(versions: string | undefined, entry: Entry): boolean {
    return String(versions).includes(this.kind.versionOf(entry))
  }

  /** Its id follows from its contents, because it is made again at each reading until it has been stored. */
  private otherVersion(entry: Entry, remark: string, others: readonly Entry[]): Kept<Entry> {
    return this.kind.copyOf(entry, `${entry.id}-${this.kind.versionOf(entry)}`, remark, others)
  }

  private stored(): Stored<Entry> {
    const { list, current, versions, migrated, ...times } = parsed(readPreference(this.kind.key))
    const [entries, unread]: [Entry[], unknown[]] = [[], []]
    const editedAt = valuesOfType<number>(times.editedAt, 'number')
    const add = (stored: unknown, time = 0): void => {
      const read = this.kind.read(stored)
      if (!read) return void unread.push(stored)
      // An earlier release may have edited an entry after this one took it over.
      const isTaken = read.id !== undefined && entries.some(({ id }) => id === read.id)
      const entry = isTaken ? this.otherVersion(read, 'copy', entries) : read
      entries.push(entry)
      if (entry.id && time) editedAt[entry.id] = time
    }
    for (const each of list) add(each)
    const former = this.kind.former?.entries() ?? []
    for (const each of former)
      if (!String(migrated).includes(checksum(each.text))) add(each.entry, each.editedAt)
    return {
      entries,
      unread,
      editedAt,
      versions: valuesOfType<string>(versions, 'string'),
      current: Number(current) | 0,
      migrated: former.map(({ text }) => checksum(text)).join(' '),
    }
  }

  private withChange(before: Stored<Entry>, change: Change<Entry>): Stored<Entry> {
    const { id, entry } = change
    const known = before.entries.findIndex((each) =>
      each.id === undefined && entry ? this.hasVersion(change.versions, each) : each.id === id,
    )
    const [current, former] = [known < 0 ? before.entries.length : known, before.entries[known]]
    // While this change waited for room, another tab may have stored one.
    const other = former && !this.hasVersion(change.versions, former) ? former : undefined
    const { [id]: _versions, ...versions } = before.versions
    const { [id]: _time, ...editedAt } = before.editedAt
    if (!entry)
      return other
        ? before
        : { ...before, entries: before.entries.toSpliced(current, 1), versions, editedAt }
    const entries = before.entries.toSpliced(current, 1, entry)
    if (other) entries.push(this.otherVersion(other, 'from another tab', entries))
    return {
      ...before,
      entries,
      current,
      versions: { ...versions, [id]: change.versions },
      editedAt: { ...editedAt, [id]: change.editedAt },
    }
  }

  /** The changes that the storage has refused. They hold in this tab, also after a reload, and are tried again with the next. */
  private refused(): Change<Entry>[] {
    return parsed(this.inMemory ?? recallOfLecture(this.kind.unsavedKey)).list.flatMap((each) => {
      const { id, lecture, versions, editedAt } = Object(each)
      const entry = lecture === null ? null : (this.kind.read(lecture) ?? undefined)
      if (typeof id !== 'string' || entry === undefined) return []
      return { id, entry, versions: String(versions), editedAt: Number(editedAt) || 0 }
    })
  }

  private keepRefused(changes: readonly Change<Entry>[]): void {
    const lectures = changes.map(({ entry, ...change }) => ({ ...change, lecture: entry }))
    const text = changes.length > 0 ? JSON.stringify({ lectures }) : null
    this.inMemory = rememberOfLecture(this.kind.unsavedKey, text) ? null : text
  }

  private write(change: Change<Entry>): void {
    const changes = [...this.refused().filter(({ id }) => id !== change.id), change]
    const { entries, unread, contents, isSaved, ...fields } = this.latest(changes)
    const text = JSON.stringify({ lectures: [...entries, ...unread], ...fields })
    writePreference(this.kind.key, text)
    const isWritten = readPreference(this.kind.key) === text
    this.keepRefused(isWritten ? [] : changes)
    if (isWritten) askForPersistentStorage()
    this.useContents.setState(this.latest())
  }
}
