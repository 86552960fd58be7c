/** Lessons' cards, and a titled row of them. */
import { type ReactElement, type ReactNode, useState } from 'react'
import type { GalleryEntry } from '../../../scenario/registry/catalogue.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { useAppStore } from '../../store/context.ts'
import { linkTo, linkToSandbox } from '../../store/links/plain-links.ts'
import { cardsOf, fetchAhead } from '../loading/library.ts'
import { LEAD } from '../thumbs/film.ts'
import { Thumb } from '../thumbs/thumb.tsx'
import { selectPath, shortCourse } from './path.ts'
import { ProgressMark } from './progress.tsx'
import { leaveBy } from './state.ts'
import { useExpectedLesson } from './use-expected-lesson.ts'

export function Shelf({
  title,
  about,
  entries,
  footOf,
  children,
}: {
  readonly title: string
  readonly about: string
  readonly entries: readonly GalleryEntry[]
  /** What stands under a card. */
  readonly footOf?: (id: string) => ReactNode
  /** Shown under the title. */
  readonly children?: ReactNode
}): ReactElement | null {
  if (entries.length === 0) return null
  return (
    <section className="shelf">
      <header>
        <h2>{title}</h2>
        <p>{about}</p>
        {children}
      </header>
      <ul className="cards">
        {entries.map((entry) => (
          <li key={entry.id}>
            <Card entry={entry} />
            <ProgressMark entry={entry} />
            {entry.hasSandbox ? (
              <a
                className="sandbox-link"
                href={linkToSandbox(entry)}
                aria-label={`Sandbox of ${entry.title}`}
              >
                Sandbox
              </a>
            ) : null}
            {footOf?.(entry.id)}
          </li>
        ))}
      </ul>
    </section>
  )
}

/** The first lesson of the short course, one of whose steps plays. */
export function Lead(): ReactElement | null {
  const [plays, setPlays] = useState(() => !matchMedia('(prefers-reduced-motion: reduce)').matches)
  const [entry] = cardsOf([LEAD.lesson])
  if (!entry) return null
  return (
    <div className="lead-place">
      <ScenarioLink entry={entry} place="lead" className="lead" path={shortCourse.id}>
        <Thumb id={LEAD.film} plays={plays} />
        <div>
          <span className="lead-sign">Lesson 1</span>
          <h2 className="lead-title">{entry.title}</h2>
          <Summary entry={entry} />
        </div>
      </ScenarioLink>
      <Button look="line" onClick={() => setPlays(!plays)}>
        {plays ? 'Pause' : 'Play'}
        <span className="aside"> the preview</span>
      </Button>
    </div>
  )
}

export function ScenarioLink({
  entry,
  place,
  className,
  path,
  children,
}: {
  readonly entry: GalleryEntry
  /** Distinguishes links to the same lesson, so that Back returns to this one. */
  readonly place: string
  readonly className?: string
  /** The id of a lecture that the link begins to follow. */
  readonly path?: string
  readonly children: ReactNode
}): ReactElement {
  const store = useAppStore()
  const ref = useExpectedLesson(entry.id)
  const ahead = (): void => {
    fetchAhead(entry.id)
    store.getState().expectLesson(entry.id)
  }
  return (
    <a
      ref={ref}
      id={`${place}-${entry.id}`}
      className={className}
      href={(path ? `?path=${path}` : '') + linkTo(entry)}
      onPointerEnter={ahead}
      onFocus={ahead}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return
        event.preventDefault()
        leaveBy(event.currentTarget)
        if (path) selectPath(path)
        store.getState().open(entry.id)
      }}
    >
      {children}
    </a>
  )
}

function Summary({ entry }: { readonly entry: GalleryEntry }): ReactElement {
  return (
    <p className="scn-asks">
      {entry.asks} <span className="num">{entry.minutes} min</span>
    </p>
  )
}

function Card({ entry }: { readonly entry: GalleryEntry }): ReactElement {
  return (
    <ScenarioLink entry={entry} place="scn" className="scn">
      <Thumb id={entry.id} />
      <div>
        <h3>{entry.title}</h3>
        <Summary entry={entry} />
        {entry.alsoMakes ? (
          <span className="tagp">
            <FileSign />
            Your own makefile, or {entry.alsoMakes}’s
          </span>
        ) : null}
      </div>
    </ScenarioLink>
  )
}

function FileSign(): ReactElement {
  return (
    <svg width="12" height="14" viewBox="0 0 12 14" aria-hidden="true" className="file-sign">
      <path d="M1.75 1.25h5.5l3 3v8.5h-8.5zM7.25 1.25v3h3" />
    </svg>
  )
}
