/** The lectures that a teacher keeps in this browser. */

import { create } from 'zustand'
import { orRefused } from '../../document/refusal.ts'
import { TEXT_LIMITS } from '../../document/schema/annotation-schema.ts'
import { objectOf } from '../../document/schema/base-schemas.ts'
import { parseWithSchema } from '../../document/schema/parse-with-schema.ts'
import { checksum } from '../../share/encoding.ts'
import { type LectureContents as Contents, lectureContents } from '../../share/lecture.ts'
import { SINGLE_KEY, singleLecture } from '../../upgrade/single-lecture.ts'
import {
  readPreference,
  recallOfLecture,
  rememberOfLecture,
  writePreference,
} from '../store/memory.ts'

const KEY = 'lectures'

export const NOT_STORED =
  'This browser’s storage is full or turned off, so the lecture lasts only as long as this tab. Save it as a file.'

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

interface State extends Stored {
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

function stored(): Stored {
  const { lectures: listed = [], current, versions, migrated } = parsed(readPreference(KEY))
  const single = singleLecture(readPreference, migrated)
  const all = [listed, single.texts.map(parsed)].flat()
  const lectures = all.filter(isLecture)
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
export function freeTitle(title: string, remark = '', others = storedLectures()): string {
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
    const title = freeTitle(former.title, 'from another tab', lectures)
    lectures.push({ ...former, id: `${id}-${versionOf(former)}`, title })
  }
  return { ...before, lectures, current, versions: { ...others, [id]: versions } }
}

const UNSAVED = 'unsaved'
/** Holds the refused changes if the tab's storage refuses them too. */
let inMemory: string | null = null

/** The changes that the storage has refused. They hold in this tab, also after a reload, and are tried again with the next. */
function refused(): Change[] {
  const { lectures: changes } = parsed(inMemory ?? recallOfLecture(UNSAVED))
  return [changes].flat().filter((each): each is Change => {
    const { id, lecture } = Object(each)
    return typeof id === 'string' && (lecture === null || isLecture(lecture))
  })
}

function keepRefused(changes: readonly Change[]): void {
  const text = changes.length > 0 ? JSON.stringify({ lectures: changes }) : null
  inMemory = rememberOfLecture(UNSAVED, text) ? null : text
}

/** Reads the storage each time, because another tab may have changed it. */
function latest(changes = refused()): State {
  const its = changes.reduce(withChange, stored())
  const current = Math.max(0, Math.min(its.current, its.lectures.length - 1))
  return { ...its, current, contents: its.lectures[current], isSaved: changes.length === 0 }
}

export const useLecture = create<State>(() => latest())
globalThis.addEventListener?.('storage', ({ key }) => {
  if (key?.endsWith(KEY) || key?.endsWith(SINGLE_KEY)) useLecture.setState(latest())
})

function write(change: Change): void {
  const changes = [...refused().filter(({ id }) => id !== change.id), change]
  const { lectures, unread, current, versions, migrated } = latest(changes)
  const text = JSON.stringify({ lectures: [...lectures, ...unread], current, versions, migrated })
  writePreference(KEY, text)
  keepRefused(readPreference(KEY) === text ? [] : changes)
  useLecture.setState(latest())
}

export const storedLectures = (): readonly Contents[] => latest().lectures

export const currentLecture = (): Contents | undefined => latest().contents

export const storedLecture = (id: string | undefined): KeptLecture | undefined =>
  storedLectures().find((each): each is KeptLecture => id !== undefined && each.id === id)

export const newLectureId = (): string => Math.random().toString(36).slice(2, 10) || 'lecture'

/** The stored lecture that this one is a version of, whether the latest or an earlier one. It may have been kept as a copy. */
export function storedVersionOf(lecture: Contents): Contents | undefined {
  const [{ lectures, versions }, version] = [latest(), versionOf(lecture)]
  const found = lectures.filter(
    (each) => versionOf(each) === version || String(versions[each.id ?? '']).includes(version),
  )
  return found.find(({ id }) => id === lecture.id) ?? found[0]
}

/**
 * Stores a lecture in place of its earlier version, and makes it the current one. `former` is a version that it comes
 * from, but that has another id or none.
 */
export function keepLecture(lecture: Contents, former: Contents = lecture): KeptLecture {
  const kept = { id: lecture.id ?? newLectureId(), title: lecture.title, lessons: lecture.lessons }
  const { lectures, versions } = latest()
  const earlier = Object.hasOwn(versions, kept.id) ? (versions[kept.id] ?? '').split(' ') : []
  const replaced = lectures.filter(({ id }) => id === kept.id)
  const all = new Set([...earlier, ...[...replaced, former, kept].map(versionOf)])
  write({ id: kept.id, lecture: kept, versions: [...all].slice(-VERSIONS_MAX).join(' ') })
  return kept
}

/** Returns the function that brings the lecture back. */
export function deleteLecture(id: string): () => void {
  const [lecture = null, versions = ''] = [storedLecture(id), latest().versions[id]]
  write({ id, lecture: null, versions: '' })
  return () => write({ id, lecture, versions })
}
