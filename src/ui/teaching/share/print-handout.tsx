/** Prints the handout of a lesson, or of all the pages of a lecture. */

import { Fragment, type ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { addressAt, addressOfPart } from '../../../sharing/links/students-link.ts'
import type { Disclosure } from '../../../sharing/links/students-steps.ts'
import type { AppState } from '../../store/app-state.ts'
import { loadPlotsHere } from '../../store/pictures/step-focus.ts'
import { lessonStarts } from '../../store/story/lecture-part.ts'
import type { DeckLecture } from './deck/deck-contents.ts'
import { singleSlide } from './deck/linked-slides.ts'
import { textOf } from './deck/slide.ts'
import { Handout, type HandoutParts, Header, Picture } from './handout.tsx'
import { keepsAnswers } from './handout-steps.ts'
import { linkToStart } from './lecture-link.ts'
import { lessonMaps } from './lesson-maps.ts'
import { addressInLesson } from './page-link.ts'
import { studentsLesson } from './students-lesson.ts'
import { studentsLecture } from './students-work.ts'
import { type ExportedLecture, type WalkedPart, walkLecture } from './walk-lecture.ts'
import { type WalkedLesson, walkLesson } from './walk-lesson.ts'

interface Request extends HandoutParts {
  /** The address of the site. */
  readonly page: string
  readonly disclosure: Disclosure
}

async function lessonSection(
  lesson: WalkedLesson,
  { page, disclosure: _, ...parts }: Request,
  signal: AbortSignal,
  { kind }: AppState['whatIf'] = lesson.start.whatIf,
): Promise<ReactElement> {
  const { start, steps, end } = lesson
  const shown = [end, ...steps.flatMap(({ state, answer }) => [state, answer ?? state])]
  await Promise.all(shown.map(loadPlotsHere))
  const hasMap = parts.map && !lesson.isContinued && !keepsAnswers(lesson, parts.answers)
  const maps = hasMap && start.document ? await lessonMaps(start.document, kind, signal) : []
  return <Handout lesson={lesson} parts={parts} maps={maps} url={addressInLesson(page, start)} />
}

/** A challenge or an own page has the words of its slide. */
async function ownSection(
  { part, opening, isOmitted }: WalkedPart,
  page: string,
  signal: AbortSignal,
): Promise<ReactElement> {
  if (isOmitted)
    return <p className="handout-gap">A page is left out, because it could give away an answer.</p>
  const { title, caption, url, state } = await singleSlide(
    opening,
    addressOfPart(page, part),
    signal,
  )
  const words = caption.map((paragraph, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: a printed page never changes
    <p key={i}>{`${paragraph.number ? `${paragraph.number}. ` : ''}${textOf(paragraph)}`}</p>
  ))
  if (!state)
    return (
      <Header title={part.title} url={url}>
        {words}
      </Header>
    )
  await loadPlotsHere(state)
  return (
    <section>
      <div>
        <h2>{title}</h2>
        {words}
        <a href={url}>Open this in One Machine</a>
      </div>
      <Picture state={state} />
    </section>
  )
}

async function sectionsOf(
  lecture: ExportedLecture,
  request: Request,
  signal: AbortSignal,
): Promise<ReactElement[]> {
  const sections: ReactElement[] = []
  for await (const walked of walkLecture(lecture, { hasAnswers: request.answers, signal })) {
    const { lesson } = walked
    sections.push(
      await (lesson
        ? lessonSection(lesson, request, signal)
        : ownSection(walked, request.page, signal)),
    )
  }
  return sections
}

async function lectureSections(
  own: DeckLecture,
  request: Request,
  signal: AbortSignal,
): Promise<ReactElement[]> {
  const lecture = studentsLecture(own, request.disclosure)
  const sections = await sectionsOf(lecture, request, signal)
  const link = own.path === null ? linkToStart(lecture) : null
  if (link === null) return sections
  const contents = lessonStarts(lecture.lessons).map(({ title }) => title)
  const header = (
    <Header title={lecture.title} url={addressAt(request.page, link)}>
      <p>{contents.join(' · ')}</p>
    </Header>
  )
  return [header, ...sections]
}

async function lessonSections(
  state: AppState,
  request: Request,
  signal: AbortSignal,
): Promise<ReactElement[]> {
  const source = await studentsLesson(state, request.disclosure)
  if ('lessons' in source) return sectionsOf(source, request, signal)
  const lesson = await walkLesson(source, request.answers, signal)
  return [await lessonSection(lesson, request, signal, state.whatIf)]
}

/** The handout replaces the page in print until `signal` fires; some browsers print after print() returns. */
export async function printHandout(
  subject: AppState | DeckLecture,
  request: Request,
  signal: AbortSignal,
): Promise<void> {
  const isLecture = 'lessons' in subject
  const sections = await (isLecture
    ? lectureSections(subject, request, signal)
    : lessonSections(subject, request, signal))
  signal.throwIfAborted()
  const holder = document.body.appendChild(document.createElement('article'))
  holder.className = 'handout'
  holder.dataset.theme = 'light'
  const root = createRoot(holder)
  // The print dialog names its PDF after the page.
  const { title } = document
  if (isLecture) document.title = subject.title
  signal.addEventListener('abort', () => {
    if (isLecture) document.title = title
    holder.remove()
    queueMicrotask(() => root.unmount())
  })
  // biome-ignore lint/suspicious/noArrayIndexKey: a printed page never changes
  flushSync(() => root.render(sections.map((section, i) => <Fragment key={i}>{section}</Fragment>)))
  print()
}
