/** The lectures that a teacher keeps in this browser. */

import { orRefused } from '../../../scenario/document/refusal.ts'
import { objectOf } from '../../../scenario/document/schema/base-schemas.ts'
import { parseWithSchema } from '../../../scenario/document/schema/parse-with-schema.ts'
import {
  type LectureContents as Contents,
  lectureContents,
} from '../../../sharing/links/lecture.ts'
import { withCurrentOrder } from '../../../sharing/upgrade/former-order.ts'
import { SINGLE_KEY, singleLecture } from '../../../sharing/upgrade/former-storage.ts'
import { readPreference } from '../../store/memory.ts'
import { BrowserStore, type Kept } from '../../store/own-work/browser-store.ts'
import { notStored } from '../../store/own-work/sentences.ts'
import { titleAmong, versionOfData } from '../../store/own-work/versions.ts'

export type KeptLecture = Kept<Contents>

export const isLecture = (entry: unknown): entry is Contents =>
  orRefused(
    () => ({ ok: true, lecture: parseWithSchema(objectOf(lectureContents), entry) }) as const,
  ).ok

export const versionOf = ({ title, lessons }: Contents): string => versionOfData([title, lessons])

export const LECTURES = new BrowserStore<Contents>({
  noun: 'lecture',
  advice: 'Save your own copy to be safe.',
  key: 'lectures',
  unsavedKey: 'unsaved',
  read: (stored) => (isLecture(stored) ? withCurrentOrder(stored) : null),
  versionOf,
  copyOf: (lecture, id, remark, others) => ({
    ...lecture,
    id,
    title: titleAmong(lecture.title, remark, others),
  }),
  former: { prefix: SINGLE_KEY, entries: () => singleLecture(readPreference) },
})

export const NOT_STORED = notStored(LECTURES)

export const useLecture = LECTURES.useContents

export const storedLectures = (): readonly Contents[] => LECTURES.latest().entries

export const currentLecture = (): Contents | undefined => LECTURES.latest().contents

export const storedLecture = (id: string | undefined): KeptLecture | undefined => LECTURES.find(id)

export const freeTitle = (title: string, remark = ''): string =>
  titleAmong(title, remark, storedLectures())

/** A lecture on screen also has an index, which is not stored. */
export const keepLecture = ({ id, title, lessons }: Contents, former?: Contents): KeptLecture =>
  LECTURES.keep({ ...(id !== undefined && { id }), title, lessons }, former)

/** Returns the function that brings the lecture back. */
export const deleteLecture = (id: string): (() => void) => LECTURES.delete(id)
