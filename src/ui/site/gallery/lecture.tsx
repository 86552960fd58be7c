/** One lecture's lessons, and the ways to them. */
import type { ReactElement, ReactNode } from 'react'
import { flushSync } from 'react-dom'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { cardsOf } from '../loading/library.ts'
import { Shelf } from './cards.tsx'
import { useFilter } from './filters.tsx'
import { type Path, selectPath, shortCourse } from './path.ts'
import { useGallery } from './state.ts'
import { Tasks } from './tasks.tsx'

/** Shows a lecture, or all lessons if `id` is null. The control that was used may disappear, so the focus moves too. */
export function showLecture(id: string | null): void {
  flushSync(() => {
    selectPath(id)
    useGallery.setState({ query: '' })
  })
  document.querySelector('.filters')?.scrollIntoView()
  const start = id === null ? '.filters button' : '.lecture-bar h2'
  document.querySelector<HTMLElement>(start)?.focus({ preventScroll: true })
}

export function LectureLink({
  id,
  children,
}: {
  readonly id: string
  readonly children: ReactNode
}): ReactElement {
  return (
    <a
      href={`?path=${id}`}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        showLecture(id)
      }}
    >
      {children}
    </a>
  )
}

export function Lecture({ path }: { readonly path: Path }): ReactElement {
  const store = useAppStore()
  const { keeps, listsTasks } = useFilter()
  const inClass = cardsOf(path.inClass).filter(keeps)
  const afterClass = cardsOf(path.afterClass).filter(keeps)
  const lessons = [...inClass, ...afterClass]
  const [first] = lessons
  // The short course is read alone, and the button that starts it stands above.
  const isCourse = path === shortCourse
  return (
    <>
      <div className="lecture-bar">
        <h2 tabIndex={-1}>{path.title}</h2>
        {first && !isCourse ? (
          <Button look="solid" onClick={() => store.getState().open(first.id)}>
            Start the lecture
          </Button>
        ) : null}
        {first ? null : <p>No lesson of this lecture passes the filter.</p>}
        <Button look="line" onClick={() => showLecture(null)}>
          Show all lessons
        </Button>
      </div>
      {listsTasks && <Tasks entries={lessons} />}
      <Shelf
        title={isCourse ? 'Lessons' : 'In class'}
        about={isCourse ? 'The minutes are for presenting a lesson in class.' : duration(inClass)}
        entries={inClass}
      />
      <Shelf title="After class" about={duration(afterClass)} entries={afterClass} />
      {!listsTasks && <Tasks entries={lessons} />}
      <Shelf
        title="Related"
        about="In other lectures"
        entries={cardsOf(path.related).filter(keeps)}
      />
    </>
  )
}

export function duration(entries: readonly GalleryEntry[]): string {
  return `About ${entries.reduce((sum, { minutes }) => sum + minutes, 0)} minutes`
}
