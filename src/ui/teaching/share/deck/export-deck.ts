/** Walks a lesson, or each lesson of a lecture, and saves its pages as a PowerPoint deck. */

import { withoutMarks } from '../../../../analysis/wording/marks.ts'
import { count } from '../../../../analysis/wording/numbers.ts'
import { paragraphsOf } from '../../../../base/marked-text.ts'
import { slugOf } from '../../../../scenario/document/file-names.ts'
import type { LecturePart } from '../../../../sharing/links/lecture.ts'
import { encodeStudentsLink } from '../../../../sharing/links/link.ts'
import {
  addressAt,
  addressOfPart,
  type StudentsLecture,
} from '../../../../sharing/links/students-link.ts'
import type { Disclosure } from '../../../../sharing/links/students-steps.ts'
import { download } from '../../../drawing/controls/download.ts'
import type { AppState } from '../../../store/app-state.ts'
import { titleHere } from '../../../store/own-scenario.ts'
import { lessonStarts } from '../../../store/story/lecture-part.ts'
import { reachOf } from '../addresses.ts'
import { fileStem } from '../files.ts'
import { keepsAnswers, omittedPages } from '../handout-steps.ts'
import { linkToStart } from '../lecture-link.ts'
import { studentsLesson } from '../students-lesson.ts'
import { studentsLecture } from '../students-work.ts'
import { type ExportedLecture, walkLecture } from '../walk-lecture.ts'
import { type WalkedLesson, walkLesson } from '../walk-lesson.ts'
import type { DeckLecture } from './deck-contents.ts'
import { lessonSlides } from './lesson-slides.ts'
import { singleSlide } from './linked-slides.ts'
import { mapSlides } from './map-slides.tsx'
import { Deck } from './powerpoint.ts'
import { plainParagraph, type Slide } from './slide.ts'
import { colourOf } from './slide-picture.tsx'

export interface DeckRequest {
  /** The address of the site, to which the slides link. */
  readonly page: string
  /** Whether the written cases of each lesson's “What if?” map follow its takeaway. */
  readonly hasCases: boolean
  readonly hasAnswers: boolean
  /** Whether the slides have speaker's notes. */
  readonly hasNotes: boolean
  readonly disclosure: Disclosure
  readonly signal: AbortSignal
  /** `share` is the part of the work that is done, from 0 to 1. */
  readonly report: (message: string, share: number) => void
}

async function slidesOfLesson(lesson: WalkedLesson, request: DeckRequest): Promise<Slide[]> {
  const { page, hasCases, hasAnswers, signal } = request
  const hasMap = hasCases && !lesson.isContinued && !keepsAnswers(lesson, hasAnswers)
  const cases = hasMap ? await mapSlides(lesson, page, signal) : []
  return [...lessonSlides(lesson, page, hasAnswers), ...cases]
}

async function addSlides(
  deck: Deck,
  slides: readonly Slide[],
  { signal, hasNotes }: DeckRequest,
  report: (share: number) => void,
): Promise<void> {
  for (const [i, slide] of slides.entries()) {
    signal.throwIfAborted()
    deck.add(hasNotes ? slide : { ...slide, notes: [] }, (await slide.draw?.()) ?? null)
    report((i + 1) / slides.length)
  }
}

/** Returns the message for the user. */
async function save(
  deck: Deck,
  stem: string,
  omitted: readonly string[],
  request: DeckRequest,
): Promise<string> {
  const { page, signal, report } = request
  signal.throwIfAborted()
  report('Writing the file…', 1)
  const file = await deck.write()
  signal.throwIfAborted()
  download(`${stem}.pptx`, file)
  return [
    `${stem}.pptx, with ${count(deck.slides, 'slide')}, was sent to your downloads.`,
    omitted.length > 0 && `It leaves out what could give away an answer: ${omitted.join(', ')}.`,
    deck.linkPlaces.has('notes') &&
      'Links that are too long for PowerPoint are in the speaker’s notes.',
    deck.linkPlaces.has('nowhere') && 'A scenario that is too large for a link has none.',
    reachOf(page) === 'computer' && 'The links will not open on another computer.',
  ]
    .filter(Boolean)
    .join(' ')
}

const withNote = (slide: Slide, note = ''): Slide => ({
  ...slide,
  notes: [...paragraphsOf(note).map(withoutMarks), ...slide.notes],
})

/** Returns the names of the pages that it has left out. */
async function addParts(
  deck: Deck,
  lecture: ExportedLecture,
  request: DeckRequest,
): Promise<string[]> {
  const { page, signal } = request
  const length = lecture.lessons.filter(({ isSkipped }) => !isSkipped).length
  const omitted: string[] = []
  let done = 0
  const report = ({ title }: LecturePart, share = 0): void =>
    request.report(`Making the slides of “${title}”…`, (done + share) / length)
  for await (const walked of walkLecture(lecture, { ...request, report })) {
    const { part, opening, lesson, isOmitted } = walked
    if (isOmitted) {
      omitted.push(`“${part.title}”`)
      done++
      continue
    }
    const slides = lesson
      ? await slidesOfLesson(lesson, request)
      : [
          withNote(
            await singleSlide(opening, addressOfPart(page, part), signal),
            request.hasAnswers ? part.note : undefined,
          ),
        ]
    if (!lesson?.continues) deck.beginSection(part.title)
    await addSlides(deck, slides, request, (share) => report(part, share))
    if (lesson) omitted.push(...omittedPages(lesson, request.hasAnswers))
    done++
  }
  return omitted
}

export async function exportLesson(state: AppState, request: DeckRequest): Promise<string> {
  const { document } = state
  if (!document) throw new Error('No lesson is open.')
  const deck = new Deck(titleHere(state) ?? document.title, colourOf)
  const source = await studentsLesson(state, request.disclosure)
  if ('lessons' in source)
    return save(deck, fileStem(state), await addParts(deck, source, request), request)
  const report = (share: number): void => request.report('Making the slides…', share)
  report(0)
  const lesson = await walkLesson(source, request.hasAnswers, request.signal)
  deck.beginSection(document.title)
  await addSlides(deck, await slidesOfLesson(lesson, request), request, report)
  return save(deck, fileStem(state), omittedPages(lesson, request.hasAnswers), request)
}

/** The links of a library lecture lead on through it. A teacher's own lecture would make each link too long for a slide. */
function pageOf({ path }: DeckLecture, page: string): string {
  const url = new URL(page)
  if (path === null) url.searchParams.delete('path')
  else url.searchParams.set('path', path)
  return url.href
}

/** Its link starts the lecture. */
function contentsSlide(lecture: StudentsLecture, isOwn: boolean, page: string): Slide {
  const starts = lessonStarts(lecture.lessons)
  const caption = starts.map((part, i) => ({ ...plainParagraph(part.title), number: i + 1 }))
  const first = lecture.lessons.find((part) => part === starts[0])
  const link = (isOwn && linkToStart(lecture)) || (first && addressOfPart('', first))
  const url = addressAt(page, link ?? encodeStudentsLink(null))
  return { title: lecture.title, caption, isTitle: true, notes: [], url }
}

export async function exportLecture(own: DeckLecture, request: DeckRequest): Promise<string> {
  const lecture = studentsLecture(own, request.disclosure)
  const page = pageOf(own, request.page)
  const deck = new Deck(lecture.title, colourOf)
  deck.beginSection(lecture.title)
  deck.add(contentsSlide(lecture, own.path === null, page), null)
  const omitted = await addParts(deck, lecture, { ...request, page })
  return save(deck, slugOf(lecture.title), omitted, request)
}
