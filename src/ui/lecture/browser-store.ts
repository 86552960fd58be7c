/** A list of lectures that this browser keeps under one key. It loses nothing to a second tab, a full storage or another version. */

import { create, type StoreApi, type UseBoundStore } from 'zustand'
import { orRefused } from '../../document/refusal.ts'
import { TEXT_LIMITS } from '../../document/schema/annotation-schema.ts'
import { objectOf } from '../../document/schema/base-schemas.ts'
import { parseWithSchema } from '../../document/schema/parse-with-schema.ts'
import { checksum } from '../../share/encoding.ts'
import { type LectureContents as Contents, lectureContents } from '../../share/lecture.ts'
import { withCurrentOrder } from '../../upgrade/former-order.ts'
import { SINGLE_KEY, singleLecture } from '../../upgrade/single-lecture.ts'
import {
  readPreference,
  recallOfLecture,
  rememberOfLecture,
  writePreference,
} from '../store/memory.ts'
import { newId } from '../store/new-id.ts'

/** Each keystroke makes a version. One that has been forgotten counts as an edit from elsewhere, and so is kept as a copy. */
const VERSIONS_MAX = 5000

/** A lecture of an earlier version gets its id when it is first opened. */
export type KeptLecture = Contents & { readonly id: string }

interface Stored {
  readonly lectures: readonly Contents[]
  /** The index of the lecture that was opened or edited last. */
  readonly current: number
  /** The versions that each lecture has had in this browser, by its id. They are oldest first, with spaces between them. */
  readonly versions: Readonly<Record<string, string>>
  /** Entries that this version cannot read; they are written back as they are. */
  readonly unread: readonly unknown[]
  /** The checksum of the single lecture that has been taken over. */
  readonly migrated: string
}

export interface State extends Stored {
  /** The lecture at `current`. */
  readonly contents: Contents | undefined
  readonly isSaved: boolean
}

const withSortedKeys = (_key: string, value: unknown): unknown =>
  value && typeof value === 'object' && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
    : value

/** Names a lecture's contents, whether they were read from the storage, a link or a file. */
export const versionOf = ({ title, lessons }: Contents): string =>
  checksum(JSON.stringify([title, lessons], withSortedKeys))

function parsed(text: string | null): Partial<Record<keyof Stored, unknown>> {
  try {
    return JSON.parse(text ?? '{}') ?? {}
  } catch {
    return { lectures: [text] }
  }
}

export const isLecture = (entry: unknown): entry is Contents =>
  orRefused(
    () => ({ ok: true, lecture: parseWithSchema(objectOf(lectureContents), entry) }) as const,
  ).ok

function stored(key: string, takesSingle: boolean): Stored {
  const { lectures: listed = [], current, versions, migrated } = parsed(readPreference(key))
  const single = takesSingle ? singleLecture(readPreference, migrated) : { texts: [], migrated: '' }
  const all = [listed, single.texts.map(parsed)].flat()
  const lectures = all.filter(isLecture).map(withCurrentOrder)
  const unread = all.filter((entry) => !isLecture(entry))
  const lists = Object.entries(versions ?? {}).filter(([, list]) => typeof list === 'string')
  const known = { lectures, versions: Object.fromEntries(lists), unread }
  return { ...known, current: Number(current) | 0, migrated: single.migrated }
}

/** A lecture's new contents, or null if it is deleted. */
interface Change {
  readonly id: string
  readonly lecture: Contents | null
  /** The versions that it replaces, and its own. */
  readonly versions: string
}

const hasVersion = (versions: unknown, lecture: Contents): boolean =>
  String(versions).includes(versionOf(lecture))

/** Adds a remark in brackets, and a number if another lecture has the result as its title. */
export function titleAmong(title: string, remark: string, others: readonly Contents[]): string {
  for (let number = 1; ; number++) {
    const words = `${remark} ${number > 1 ? number : ''}`.trim()
    const ending = words && ` (${words})`
    const start = (title || (ending && 'Untitled')).slice(0, TEXT_LIMITS.title - ending.length)
    const free = start + ending
    if (free === '' || !others.some((each) => each.title === free)) return free
  }
}

function withChange(before: Stored, { id, lecture, versions }: Change): Stored {
  const { [id]: _, ...others } = before.versions
  const known = before.lectures.findIndex((each) =>
    each.id === undefined ? hasVersion(versions, each) : each.id === id,
  )
  const [current, former] = [known < 0 ? before.lectures.length : known, before.lectures[known]]
  if (!lecture)
    return { ...before, lectures: before.lectures.toSpliced(current, 1), versions: others }
  const lectures = before.lectures.toSpliced(current, 1, lecture)
  // While this change waited for room, another tab may have stored one.
  if (former && !hasVersion(versions, former)) {
    const title = titleAmong(former.title, 'from another tab', lectures)
    lectures.push({ ...former, id: `${id}-${versionOf(former)}`, title })
  }
  return { ...before, lectures, current, versions: { ...others, [id]: versions } }
}

export class BrowserStore {
  readonly useContents: UseBoundStore<StoreApi<State>>
  private readonly key: string
  private readonly unsavedKey: string
  private readonly takesSingle: boolean
  /** Holds the refused changes if the tab's storage refuses them too. */
  private inMemory: string | null = null

  /** `unsavedKey` is in the tab's storage. `takesSingle` says whether the single lecture of an earlier release belongs here. */
  constructor(key: string, unsavedKey: string, takesSingle = false) {
    this.key = key
    this.unsavedKey = unsavedKey
    this.takesSingle = takesSingle
    this.useContents = create<State>(() => this.latest())
    globalThis.addEventListener?.('storage', ({ key: changed }) => {
      if (changed?.endsWith(key) || changed?.endsWith(SINGLE_KEY))
        this.useContents.setState(this.latest())
    })
  }

  /** Reads the storage each time, because another tab may have changed it. */
  latest(changes = this.refused()): State {
    const its = changes.reduce(withChange, stored(this.key, this.takesSingle))
    const current = Math.max(0, Math.min(its.current, its.lectures.length - 1))
    return { ...its, current, contents: its.lectures[current], isSaved: changes.length === 0 }
  }

  find(id: string | undefined): KeptLecture | undefined {
    return this.latest().lectures.find(
      (each): each is KeptLecture => id !== undefined && each.id === id,
    )
  }

  /**
   * Stores a lecture in place of its earlier version, and makes it the current one. `former` is a version that it comes
   * from, but that has another id or none.
   */
  keep(lecture: Contents, former: Contents = lecture): KeptLecture {
    const kept = { id: lecture.id ?? newId(), title: lecture.title, lessons: lecture.lessons }
    const { lectures, versions } = this.latest()
    const earlier = Object.hasOwn(versions, kept.id) ? (versions[kept.id] ?? '').split(' ') : []
    const replaced = lectures.filter(({ id }) => id === kept.id)
    const all = new Set([...earlier, ...[...replaced, former, kept].map(versionOf)])
    this.write({ id: kept.id, lecture: kept, versions: [...all].slice(-VERSIONS_MAX).join(' ') })
    return kept
  }

  /** Returns the function that brings the lecture back. */
  delete(id: string): () => void {
    const [lecture = null, versions = ''] = [this.find(id), this.latest().versions[id]]
    this.write({ id, lecture: null, versions: '' })
    return () => this.write({ id, lecture, versions })
  }

  /** The changes that the storage has refused. They hold in this tab, also after a reload, and are tried again with the next. */
  private refused(): Change[] {
    const { lectures: changes } = parsed(this.inMemory ?? recallOfLecture(this.unsavedKey))
    return [changes].flat().filter((each): each is Change => {
      const { id, lecture } = Object(each)
      return typeof id === 'string' && (lecture === null || isLecture(lecture))
    })
  }

  private keepRefused(changes: readonly Change[]): void {
    const text = changes.length > 0 ? JSON.stringify({ lectures: changes }) : null
    this.inMemory = rememberOfLecture(this.unsavedKey, text) ? null : text
  }

  private write(change: Change): void {
    const changes = [...this.refused().filter(({ id }) => id !== change.id), change]
    const { lectures, unread, current, versions, migrated } = this.latest(changes)
    const text = JSON.stringify({ lectures: [...lectures, ...unread], current, versions, migrated })
    writePreference(this.key, text)
    this.keepRefused(readPreference(this.key) === text ? [] : changes)
    this.useContents.setState(this.latest())
  }
}
