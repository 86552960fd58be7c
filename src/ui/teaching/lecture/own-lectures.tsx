/** The teacher's own lectures, as entries of the gallery's menu. */
import type { ReactElement } from 'react'
import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { notListed } from '../../store/own-work/sentences.ts'
import { openOwnLecture, save } from './editing.ts'
import { LECTURES, storedLecture, useLecture } from './stored-lecture.ts'

export function OwnLectures({ onChoose }: { readonly onChoose: () => void }): ReactElement {
  const store = useAppStore()
  const lectures = useLecture((state) => state.entries)
  const hasUnread = useLecture((state) => state.unread.length > 0)
  const open = (listed: LectureContents): void => {
    // A page that Back has restored from the browser's cache has missed other tabs' edits.
    const lecture = storedLecture(listed.id) ?? listed
    onChoose()
    if (lecture.lessons.length > 0) return void openOwnLecture(store, lecture)
    save(store, lecture)
    store.getState().show('lecture')
  }
  return (
    <>
      {lectures.map((lecture, i) =>
        lecture.title || lecture.lessons.length > 0 ? (
          <Button key={lecture.id ?? i} onClick={() => open(lecture)}>
            Your lecture: {lecture.title || `Untitled, from “${lecture.lessons[0]?.title}”`}
          </Button>
        ) : null,
      )}
      {hasUnread ? <small>{notListed(LECTURES)}</small> : null}
    </>
  )
}
