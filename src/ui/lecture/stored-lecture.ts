/** The lectures that a teacher keeps in this browser. */

import type { LectureContents as Contents } from '../../share/lecture.ts'
import { BrowserStore, type KeptLecture, titleAmong, versionOf } from './browser-store.ts'

export const NOT_STORED =
  'This browser’s storage is full or turned off, so the lecture lasts only as long as this tab. Save it as a file.'

const LECTURES = new BrowserStore('lectures', 'unsaved', true)

export const useLecture = LECTURES.useContents

export const storedLectures = (): readonly Contents[] => LECTURES.latest().lectures

export const currentLecture = (): Contents | undefined => LECTURES.latest().contents

export const storedLecture = (id: string | undefined): KeptLecture | undefined => LECTURES.find(id)

export const freeTitle = (title: string, remark = ''): string =>
  titleAmong(title, remark, storedLectures())

/** The stored lecture that this one is a version of, whether the latest or an earlier one. It may have been kept as a copy. */
export function storedVersionOf(lecture: Contents): Contents | undefined {
  const [{ lectures, versions }, version] = [LECTURES.latest(), versionOf(lecture)]
  const found = lectures.filter(
    (each) => versionOf(each) === version || String(versions[each.id ?? '']).includes(version),
  )
  return found.find(({ id }) => id === lecture.id) ?? found[0]
}

export const keepLecture = (lecture: Contents, former?: Contents): KeptLecture =>
  LECTURES.keep(lecture, former)

/** Returns the function that brings the lecture back. */
export const deleteLecture = (id: string): (() => void) => LECTURES.delete(id)
