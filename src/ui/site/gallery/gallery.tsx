/** The start page: all lessons by lecture, one lecture, or search results. */
import { lectures } from 'virtual:library'
import type { ReactElement } from 'react'
import { SiteLinks } from '../chrome/site-links.tsx'
import { cardsOf } from '../loading/library.ts'
import { IS_FULL_SITE } from '../loading/offline.ts'
import { part } from '../loading/part.tsx'
import { UpdateOffer } from '../loading/update-offer.tsx'
import { Lead, Shelf } from './cards.tsx'
import { CaseStudies } from './case-studies.tsx'
import { ALL, Filters, useFilter } from './filters.tsx'
import { Header } from './header.tsx'
import { duration, Lecture, LectureLink } from './lecture.tsx'
import { useDrop } from './open-file.tsx'
import { lessonsOf, shortCourse, usePath } from './path.ts'
import { useStoredProgress } from './progress.tsx'
import { LectureList, StartButtons } from './start.tsx'
import { useGallery, useRestoredPosition } from './state.ts'
import { Tasks } from './tasks.tsx'
import './gallery.css'
import './gallery-sizes.css'

const VERSION = `Version ${import.meta.env.VERSION}`
const Results = part(() => import('./results.tsx').then((module) => module.loadResults()))
const OwnChallenges = part(() =>
  import('../../teaching/annotate/own-challenges.tsx').then((module) => module.OwnChallenges),
)

export function Gallery(): ReactElement {
  const query = useGallery((state) => state.query)
  const { keeps, listsTasks = false } = useFilter()
  const path = usePath()
  const searching = query.trim() !== ''
  // The welcome leads into the short course, so it makes way for a search or another lecture.
  const welcomes = !searching && (path === null || path === shortCourse)
  const shelves = path ? <Lecture path={path} /> : <AllLessons />
  useDrop()
  useStoredProgress()
  useRestoredPosition()
  return (
    <div className="gallery">
      <Header />
      <main className="wrap">
        <UpdateOffer />
        <section className={welcomes ? 'hero' : 'hero compact'}>
          <div className={welcomes ? 'hero-words' : 'aside'}>
            <h1>Many machines, one computer.</h1>
            <p>
              Interactive lessons on distributed operating systems. Step through a protocol, then
              drop a message, crash a server or partition the network.
            </p>
            {welcomes ? <StartButtons /> : null}
          </div>
          {welcomes ? <Lead /> : null}
          {welcomes ? <LectureList /> : null}
          <Filters />
        </section>
        {listsTasks && !searching ? <OwnChallenges /> : null}
        {searching ? <Results query={query} keeps={keeps} listsTasks={listsTasks} /> : shelves}
      </main>
      <footer className="wrap gallery-footer">
        <SiteLinks />
        <p>
          {IS_FULL_SITE ? (
            <a href="manual/CHANGELOG.html" target="_blank" rel="noopener">
              {VERSION}: what has changed
            </a>
          ) : (
            VERSION
          )}
        </p>
      </footer>
    </div>
  )
}

function AllLessons(): ReactElement {
  const filter = useFilter()
  const { keeps, listsTasks } = filter
  return (
    <>
      {listsTasks && <Tasks entries={cardsOf(lectures.flatMap(lessonsOf))} />}
      {lectures.map((lecture, i) => (
        <Shelf
          key={lecture.id}
          title={`${i + 1}. ${lecture.title}`}
          about={`${duration(cardsOf(lecture.inClass))} in class`}
          entries={cardsOf(lessonsOf(lecture)).filter(keeps)}
        >
          <LectureLink id={lecture.id}>Open lecture {i + 1}</LectureLink>
        </Shelf>
      ))}
      {filter === ALL && <CaseStudies />}
    </>
  )
}
