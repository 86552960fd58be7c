/**
 * The library: documents, and what the gallery shows of each.
 * The page never loads this file: the build writes the cards and each document into chunks of their own
 * (vite.config.ts), so that the first load stays the same however long the library grows.
 */

import { labelOf, rangeWords } from '../../analysis/wording/numbers.ts'
import { categoryOf, isCalibrated, isRecalled } from '../../analysis/wording/provenance.ts'
import { boldParts, paragraphsOf } from '../../base/marked-text.ts'
import { RETIRED_EXERCISES } from '../../sharing/upgrade/exercises/index.ts'
import { withFormerPlaces } from '../../sharing/upgrade/former-places.ts'
import { hasSandbox } from '../document/by-hand.ts'
import type { Figure, ScenarioDocument } from '../document/document.ts'
import type { GlossaryEntry, LibraryEntry } from '../document/library-entry.ts'
import { otherProgram } from '../document/other-program.ts'
import type { Challenge } from '../document/schema/challenge-schema.ts'
import { anchoredProse, type Prose } from '../document/story/lesson-prose.ts'
import type { Practice } from '../document/story/practice.ts'
import { rejectDuplicates } from './duplicates.ts'
import { caseStudies as studies } from './generated/caseStudies.ts'
import { glossary as glossaries } from './generated/glossary.ts'
import { MEASURED, scenarios } from './generated/scenarios.ts'
import { LECTURE_TITLES } from './lectures.ts'
import { type Source, sourcesOf } from './sources.ts'

rejectDuplicates('scenario id', scenarios, (own) => own.map(({ document }) => document.id))

/** In the order of the command line's list. The gallery follows `lectures`. */
export const entries: readonly LibraryEntry[] = Object.values(scenarios)
  .flat()
  .map((entry) => ({ ...entry, document: withFormerPlaces(entry.document) }))
  .sort((a, b) => a.position - b.position)

export const library: readonly ScenarioDocument[] = entries.map(({ document }) => document)

/** Documents without a card: runs that published figures ask for, opened from the lab. */
export const measured: readonly ScenarioDocument[] = MEASURED

export const exercises: readonly ScenarioDocument[] = [
  ...entries.flatMap((entry) => entry.exercises ?? []),
  ...RETIRED_EXERCISES,
]

/** By the id of their lesson. */
export const practices: Readonly<Record<string, Practice>> = Object.fromEntries(
  entries.flatMap(({ document, practice }) => (practice ? [[document.id, practice]] : [])),
)

export const caseStudies: readonly ScenarioDocument[] = Object.values(studies).flat()

/** Everything that a link or a command can name. */
export const documents: readonly ScenarioDocument[] = [
  ...library,
  ...measured,
  ...exercises,
  ...caseStudies,
]

export interface GalleryEntry {
  readonly id: string
  readonly revision: number
  readonly title: string
  readonly minutes: number
  /** One parameter selects between a faulty and a correct variant. */
  readonly pair: boolean
  readonly hasSandbox: boolean
  readonly hasPractice: boolean
  /** The question on the card. */
  readonly asks: string
  /** Of a make, where a reader’s own makefile can be made: the known program that is there too. */
  readonly alsoMakes: string | null
  /** Whether it is compared with a measurement that was read in its source. */
  readonly published: boolean
  /** The headline figure with its quantity and origin; by default the first that was read in its source. */
  readonly figure: string | null
  readonly challenges?: readonly Pick<Challenge, 'id' | 'goal' | 'set' | 'seed'>[]
  readonly exercises?: readonly Pick<ScenarioDocument, 'id' | 'revision' | 'title'>[]
}

export function badgeOf({
  figures = [],
  metrics = [],
}: Pick<ScenarioDocument, 'figures' | 'metrics'>): Pick<GalleryEntry, 'figure' | 'published'> {
  const published = figures.filter((figure) =>
    ['prediction', 'calibration'].includes(categoryOf(figure)),
  )
  const isRead = ({ tag }: Figure) => !isRecalled(tag)
  const read = published.find(isRead)
  // A zero usually counts violations, which says little on a card.
  const telling = published.filter((figure) => figure.value !== 0)
  const shown = telling.find(({ headline }) => headline) ?? telling.find(isRead) ?? telling[0]
  if (!shown) return { figure: null, published: read !== undefined }
  const { metric, value, to = value, unit } = shown
  const quantity = metrics.find(({ name }) => name === metric)?.label ?? labelOf(metric)
  const amount =
    unit === 'ms' && value >= 10_000
      ? rangeWords(value / 1000, to / 1000, 's')
      : rangeWords(value, to, unit)
  const origin = `${isRead(shown) ? 'published' : 'recalled'}${isCalibrated(shown) ? ', fitted' : ''}`
  return { figure: `${quantity}: ${amount} (${origin})`, published: read !== undefined }
}

export const gallery: readonly GalleryEntry[] = entries.map(
  ({ document, exercises: own, practice }) => ({
    ...(own && {
      exercises: own.map(({ id, revision, title }) => ({ id, revision, title })),
    }),
    id: document.id,
    revision: document.revision,
    title: document.title,
    minutes: document.minutes,
    pair: document.pair !== undefined,
    hasSandbox: hasSandbox(document),
    hasPractice: practice !== undefined,
    asks: document.asks,
    // ‘Lua, 26 sources’: its name is enough.
    alsoMakes: otherProgram(document, {})?.label.split(',')[0] ?? null,
    ...badgeOf(document),
    ...(document.challenges && {
      challenges: document.challenges.map(({ id, goal, set = {}, seed }) => ({
        id,
        goal,
        set,
        ...(seed === undefined ? {} : { seed }),
      })),
    }),
  }),
)

export const glossary: readonly GlossaryEntry[] = Object.values(glossaries)
  .flat()
  .sort((a, b) => (a.term.toLowerCase() < b.term.toLowerCase() ? -1 : 1))

/** A path through the gallery. */
export interface Lecture {
  /** Appears in addresses as `?path=`. */
  readonly id: string
  readonly title: string
  readonly inClass: readonly string[]
  readonly afterClass: readonly string[]
}

export const lectures: readonly Lecture[] = Object.entries(LECTURE_TITLES)
  .map(([id, title]) => {
    const own = entries
      .filter(({ lecture }) => lecture.id === id)
      .sort((a, b) => a.lecture.position - b.lecture.position)
    const ids = (isAfter: boolean) =>
      own
        .filter(({ lecture }) => Boolean(lecture.afterClass) === isAfter)
        .map(({ document }) => document.id)
    return { id, title, inClass: ids(false), afterClass: ids(true) }
  })
  .filter(({ inClass }) => inClass.length > 0)

export const sources: readonly Source[] = sourcesOf(entries)

/** What the gallery's search knows of a scenario. */
export interface SearchRecord {
  readonly id: string
  readonly title: string
  readonly terms: readonly string[]
  /** The rest of the card, the challenges and exercises, and the story. */
  readonly text: string
  /** All else that the lesson says: its notes, answers, takeaway, rules and readings, as plain paragraphs. */
  readonly notes: readonly Prose[]
}

const PLACEHOLDER = /\{[a-z]+:[^{}]*\}/g

/** An ellipsis stands for each value that a run supplies. */
const plainParagraphs = ({ text, anchor }: Prose): Prose[] =>
  paragraphsOf(text).map((paragraph) => ({
    text: boldParts(paragraph).join('').replace(PLACEHOLDER, '…'),
    anchor,
  }))

export const searchable: readonly SearchRecord[] = entries.map(
  ({ document, terms, exercises = [] }) => {
    const { id, title, subtitle, asks, section, from, story } = document
    const steps = story.map((step) => `${step.title} ${step.text}`.replace(PLACEHOLDER, ''))
    const tasks = [
      ...exercises.map((each) => each.title),
      ...(document.challenges ?? []).map(({ goal }) => goal),
    ]
    const text = [subtitle, asks, section, from, ...tasks, ...steps].join(' ')
    const notes = anchoredProse(document).flatMap(plainParagraphs)
    return { id, title, terms, text, notes }
  },
)

export function libraryDocument(id: string): ScenarioDocument | undefined {
  return documents.find((document) => document.id === id)
}
