/** The lectures that a teacher keeps in this browser. */

import { create } from 'zustand'
import { orRefused } from '../../document/refusal.ts'
import { objectOf } from '../../document/schema/base-schemas.ts'
import { parseWithSchema } from '../../document/schema/parse-with-schema.ts'
import { checksum } from '../../share/encoding.ts'
import { type LectureContents as Contents, lectureContents } from '../../share/lecture.ts'
import { isSame } from '../picture/is-same.ts'
import { readPreference, writePreference } from '../store/memory.ts'

const KEY = 'lectures'
/** Where earlier versions keep their only lecture. It is read, but never changed. */
const SINGLE_KEY = 'own-lecture'

export const NOT_STORED =
  'This browser’s storage is full or turned off, so the lecture is not saved. Save it as a file.'

/** A lecture of an earlier version gets its id when it is first opened. */
export type KeptLecture = Contents & { readonly id: string }

interface Stored {
  readonly lectures: readonly Contents[]
  /** The index of the lecture that was opened or edited last. */
  readonly current: number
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

function parsed(text: string | null): Partial<Record<keyof Stored, unknown>> {
  try {
    return JSON.parse(text ?? '{}') ?? {}
  } catch {
    return { lectures: [text] }
  }
}

const isLecture = (entry: unknown): entry is Contents =>
  orRefused(
    () => ({ ok: true, lecture: parseWithSchema(objectOf(lectureContents), entry) }) as const,
  ).ok

function stored(): Stored {
  const { lectures: listed = [], current, migrated } = parsed(readPreference(KEY))
  const single = readPreference(SINGLE_KEY)
  const sum = single === null ? '' : checksum(single)
  const all = [listed, single === null || sum === migrated ? [] : [parsed(single)]].flat()
  const lectures = all.filter(isLecture)
  const unread = all.filter((entry) => !isLecture(entry))
  return { lectures, current: Number(current) | 0, unread, migrated: sum }
}

type Change = (before: Stored) => Stored

/** The changes that the storage has refused, by the id of their lecture. They hold in this tab, and are tried again with the next. */
const refused = new Map<string, Change>()

/** Reads the storage each time, because another tab may have changed it. */
function latest(): State {
  const its = [...refused.values()].reduce((before, change) => change(before), stored())
  const current = Math.max(0, Math.min(its.current, its.lectures.length - 1))
  return { ...its, current, contents: its.lectures[current], isSaved: refused.size === 0 }
}

export const useLecture = create<State>(latest)
globalThis.addEventListener?.('storage', ({ key }) => {
  if (key?.endsWith(KEY) || key?.endsWith(SINGLE_KEY)) useLecture.setState(latest())
})

function write(id: string, change: Change): void {
  const earlier = refused.get(id)
  refused.set(id, (before) => change(earlier ? earlier(before) : before))
  const { lectures, unread, current, migrated } = latest()
  const text = JSON.stringify({ lectures: [...lectures, ...unread], current, migrated })
  writePreference(KEY, text)
  if (readPreference(KEY) === text) refused.clear()
  useLecture.setState(latest())
}

export const storedLectures = (): readonly Contents[] => latest().lectures

export const currentLecture = (): Contents | undefined => latest().contents

export const storedLecture = (id: string | undefined): KeptLecture | undefined =>
  storedLectures().find((each): each is KeptLecture => id !== undefined && each.id === id)

export const newLectureId = (): string => Math.random().toString(36).slice(2, 10) || 'lecture'

/** Stores a lecture in place of its earlier version, and makes it the current one. `former` is that version, if it had no id. */
export function keepLecture(lecture: Contents, former: Contents = lecture): KeptLecture {
  const kept = { id: lecture.id ?? newLectureId(), title: lecture.title, lessons: lecture.lessons }
  write(kept.id, (before) => {
    const known = before.lectures.findIndex((each) => each.id === kept.id || isSame(each, former))
    const current = known < 0 ? before.lectures.length : known
    return { ...before, lectures: before.lectures.toSpliced(current, 1, kept), current }
  })
  return kept
}

export function deleteLecture(id: string): void {
  write(id, (before) => ({ ...before, lectures: before.lectures.filter((each) => each.id !== id) }))
}
