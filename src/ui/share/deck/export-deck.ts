/** Walks a lesson, or each lesson of a lecture, and saves its pages as a PowerPoint deck. */
import { count } from '../../../analysis/wording/numbers.ts'
import { decodeLink, encodeLink } from '../../../share/link.ts'
import { download } from '../../controls/download.ts'
import { findScenario } from '../../loading/library.ts'
import type { AppState, Opening } from '../../store/app-state.ts'
import { readLink } from '../../store/links/link.ts'
import { mainInputs } from '../../store/story/step-runs.ts'
import { reachOf } from '../addresses.ts'
import { fileStem, slugOf } from '../files.ts'
import { lessonOpening, walkLesson } from '../walk-lesson.ts'
import type { DeckLecture } from './deck-contents.ts'
import { lessonSlides } from './lesson-slides.ts'
import { mainInputsOf, singleSlide } from './linked-slides.ts'
import { mapSlides } from './map-slides.tsx'
import { Deck } from './powerpoint.ts'
import { plainParagraph, type Slide } from './slide.ts'
import { colourOf } from './slide-picture.tsx'

export interface DeckRequest {
  /** The address of the site, to which the slides link. */
  readonly page: string
  /** Whether the written cases of each lesson's “What if?” map follow its takeaway. */
  readonly hasCases: boolean
  readonly signal: AbortSignal
  /** `share` is the part of the work that is done, from 0 to 1. */
  readonly report: (message: string, share: number) => void
}

async function slidesOfLesson(
  source: Opening | AppState,
  main: Opening['inputs'],
  { page, hasCases, signal }: DeckRequest,
): Promise<Slide[]> {
  const { document } = source
  if (!document) return []
  const lesson = await walkLesson(lessonOpening({ ...source, document }, main), true, signal)
  return [...lessonSlides(lesson, page), ...(hasCases ? await mapSlides(lesson, page, signal) : [])]
}

async function slidesOfLink(link: string, request: DeckRequest): Promise<Slide[]> {
  const read = await readLink(link, findScenario)
  if (!read.ok) throw new Error(read.sentence)
  const single = await singleSlide(read.opening, request.page + link, request.signal)
  return single ? [single] : slidesOfLesson(read.opening, mainInputsOf(read.opening), request)
}

async function addSlides(
  deck: Deck,
  slides: readonly Slide[],
  signal: AbortSignal,
  report: (share: number) => void,
): Promise<void> {
  for (const [i, slide] of slides.entries()) {
    signal.throwIfAborted()
    deck.add(slide, (await slide.draw?.()) ?? null)
    report((i + 1) / slides.length)
  }
}

/** Returns the message for the user. */
async function save(deck: Deck, stem: string, request: DeckRequest): Promise<string> {
  const { page, signal, report } = request
  signal.throwIfAborted()
  report('Writing the file…', 1)
  const file = await deck.write()
  signal.throwIfAborted()
  download(`${stem}.pptx`, file)
  return [
    `${stem}.pptx, with ${count(deck.slides, 'slide')}, was sent to your downloads.`,
    deck.linkPlaces.has('notes') &&
      'Links that are too long for PowerPoint are in the speaker’s notes.',
    deck.linkPlaces.has('nowhere') && 'A scenario that is too large for a link has none.',
    reachOf(page) === 'computer' && 'The links will not open on another computer.',
  ]
    .filter(Boolean)
    .join(' ')
}

export async function exportLesson(state: AppState, request: DeckRequest): Promise<string> {
  const { document } = state
  if (!document) throw new Error('No lesson is open.')
  const report = (share: number): void => request.report('Making the slides…', share)
  const deck = new Deck(document.title, colourOf)
  report(0)
  const slides = await slidesOfLesson(state, mainInputs(state, document), request)
  deck.beginSection(document.title)
  await addSlides(deck, slides, request.signal, report)
  return save(deck, fileStem(state), request)
}

/** The links of a library lecture lead on through it. A teacher's own lecture would make each link too long for a slide. */
function pageOf({ path }: DeckLecture, page: string): string {
  const url = new URL(page)
  if (path === null) url.searchParams.delete('path')
  else url.searchParams.set('path', path)
  return url.href
}

/** Its link starts the lecture. */
function contentsSlide({ title, lessons, own }: DeckLecture, page: string): Slide {
  const caption = lessons.map((lesson, i) => ({ ...plainParagraph(lesson.title), number: i + 1 }))
  const first = lessons[0]?.link ?? ''
  const read = decodeLink(first)
  const link = own && read.ok ? encodeLink({ ...read.state, lecture: { ...own, index: 0 } }) : first
  return { title, caption, isTitle: true, notes: [], url: page + link }
}

export async function exportLecture(lecture: DeckLecture, request: DeckRequest): Promise<string> {
  const { title, lessons } = lecture
  const page = pageOf(lecture, request.page)
  const deck = new Deck(title, colourOf)
  deck.beginSection(title)
  deck.add(contentsSlide(lecture, page), null)
  for (const [i, lesson] of lessons.entries()) {
    const name = `Lesson ${i + 1} of ${lessons.length}, “${lesson.title}”`
    const report = (share: number): void => request.report(name, (i + share) / lessons.length)
    report(0)
    const slides = await slidesOfLink(lesson.link, { ...request, page }).catch((error: Error) => {
      throw new Error(`${name}: ${error.message}`)
    })
    deck.beginSection(lesson.title)
    await addSlides(deck, slides, request.signal, report)
  }
  return save(deck, slugOf(title), request)
}
