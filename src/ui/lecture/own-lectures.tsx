/** The teacher's own lectures, as entries of the gallery's menu. */
import type { ReactElement } from 'react'
import type { LectureContents } from '../../share/lecture.ts'
import { Button } from '../controls/button.tsx'
import { useAppStore } from '../store/context.ts'
import { openOwnLecture, save } from './editing.ts'
import { useLecture } from './stored-lecture.ts'

export function OwnLectures({ onChoose }: { readonly onChoose: () => void }): ReactElement {
  const store = useAppStore()
  const lectures = useLecture((state) => state.lectures)
  const hasUnread = useLecture((state) => state.unread.length > 0)
  const open = (lecture: LectureContents): void => {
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
      {hasUnread ? (
        <small>
          A stored lecture is damaged or needs a newer version, so it is kept but not listed. Open
          its file or link instead.
        </small>
      ) : null}
    </>
  )
}
