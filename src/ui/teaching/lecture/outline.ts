/** A lecture as a list of pages. It is stored as parts, so each edit reads the parts as rows and joins the rows again. */

import { LruCache } from '../../../base/lru-cache.ts'
import type { ScenarioDocument, StoryStep } from '../../../scenario/document/document.ts'
import { TEXT_LIMITS } from '../../../scenario/document/schema/annotation-schema.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { type OwnStep, ownStepsOf } from '../../../sharing/links/annotated-steps.ts'
import { checksum } from '../../../sharing/links/encoding.ts'
import type { LectureContents, LecturePart, PageWords } from '../../../sharing/links/lecture.ts'
import {
  isSkippedIn,
  linkOfPart,
  missingPagesNotice,
  pagesOfPart,
} from '../../../sharing/links/lecture-pages.ts'
import { lackOf, needsCheck, pageOfWords, wordsOf } from '../../../sharing/links/lecture-words.ts'
import { inCurrentOrder } from '../../../sharing/upgrade/former-order.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { Opening } from '../../store/app-state.ts'
import { lessonPages } from '../../store/links/lecture.ts'
import { readLink } from '../../store/links/link.ts'
import { isOwnPage } from '../../store/story/lecture-part.ts'
import { takeawayTitle } from '../../store/story/page-text.ts'
import { inPlayedOrder } from './played-order.ts'
import '../../store/links/own-document.ts'

/** The remark on a page that the library has changed since the lecturer did. */
export const CHECK = 'Check'
export const UNFINISHED = 'Unfinished question'

export const shortened = (title: string): string =>
  title.length > TEXT_LIMITS.title ? `${title.slice(0, TEXT_LIMITS.title - 1)}…` : title

export const challengeTitle = (goal: string): string => shortened(`Challenge: ${goal.trim()}`)

export interface Row {
  /** Names the row in every version of its lecture. */
  readonly key: string
  /** The part from which it was read, and that part's index. */
  readonly part: LecturePart
  readonly index: number
  /** The id of its step, or `TAKEAWAY`. Null if the row is its whole part, such as a Sandbox or a challenge. */
  readonly page: string | null
  /** All pages of its lesson. */
  readonly lesson: readonly string[]
  /** Null if the link cannot be opened. */
  readonly opening: Opening | null
  readonly title: string
  /** What the lecturer has written for it, and for steps that have been merged into it. */
  readonly words: readonly PageWords[]
  /** Present if the page is one of the lecturer's own steps. */
  readonly step?: OwnStep
  readonly remark: string
  /** Whether students are asked a question there, be it the library's or the lecturer's. */
  readonly hasQuestion?: boolean
  readonly isSkipped: boolean
  readonly minutes: number
  /** What is wrong with its part; empty if nothing is. */
  readonly problem: string
}

/** Reading a link loads its scenario, and simulates nothing. */
const openings = new LruCache<string, Opening>(200)

async function openingOf(link: string): Promise<Opening | string> {
  const known = openings.get(link)
  if (known) return known
  const read = await readLink(link, findScenario)
  if (read.ok) openings.set(link, read.opening)
  return read.ok ? read.opening : read.sentence
}

function remarkOn(
  document: ScenarioDocument,
  step: StoryStep | undefined,
  own: PageWords | undefined,
): string {
  if (needsCheck(document, own)) return CHECK
  if (own?.question) return lackOf(own.question) === null ? 'Your question' : UNFINISHED
  if ((own?.title ?? own?.passages) !== undefined) return 'Reworded'
  return step?.ask === undefined ? '' : 'Question'
}

function remarkOnOwn({ needsCheck, question }: OwnStep, step: StoryStep | undefined): string {
  if (needsCheck) return CHECK
  if (!question) return 'Your page'
  return step?.ask === undefined ? UNFINISHED : 'Question'
}

async function rowsOfPart(part: LecturePart, index: number): Promise<Omit<Row, 'key'>[]> {
  const opening = await openingOf(linkOfPart(part))
  const { title, isSkipped = false } = part
  const whole = { part, index, page: null, lesson: [], title, words: [], remark: '', isSkipped }
  if (typeof opening === 'string')
    return [{ ...whole, opening: null, minutes: 0, problem: opening }]
  const { document, challenge } = opening
  const lesson = lessonPages(part, opening)
  const minutes = isOwnPage(part) || challenge ? 1 : document.minutes
  if (lesson.length === 0) return [{ ...whole, opening, minutes, problem: '' }]
  const pages = pagesOfPart(document, part).filter((page) => lesson.includes(page))
  const pageOf = (words: PageWords): string | undefined =>
    pages.find((page) => page === pageOfWords(document, part, words)) ?? pages[0]
  const ownSteps = opening.annotation ? ownStepsOf(opening.annotation) : []
  return inPlayedOrder(part, pages).map((page, i) => {
    const ownStep = ownSteps[lesson.indexOf(page)]
    const own = wordsOf(part, page)
    const step = document.story.find(({ id }) => id === page)
    return {
      ...{ part, index, page, lesson, opening },
      title:
        own?.title?.trim() || (page === TAKEAWAY ? takeawayTitle(document) : (step?.title ?? '')),
      words: (part.words ?? []).filter((words) => pageOf(words) === page),
      ...(ownStep && { step: ownStep }),
      remark: ownStep ? remarkOnOwn(ownStep, step) : remarkOn(document, step, own),
      hasQuestion: step?.ask !== undefined || Boolean(own?.question && !lackOf(own.question)),
      isSkipped: isSkippedIn(part, page),
      minutes: opening.annotation ? 1 : minutes / lesson.length,
      problem: i === 0 ? missingPagesNotice(document, part) : '',
    }
  })
}

/** An edit of an own step changes its lesson's link, but not this. */
export const lessonId = ({ part, opening }: Pick<Row, 'part' | 'opening'>): string =>
  opening?.annotation?.id ?? checksum(linkOfPart(part))

export async function readRows({ lessons }: Pick<LectureContents, 'lessons'>): Promise<Row[]> {
  const seen = new Map<string, number>()
  return (await Promise.all(lessons.map(rowsOfPart))).flat().map((row) => {
    const name = `${lessonId(row)} ${row.step?.id ?? row.page}`
    seen.set(name, (seen.get(name) ?? 0) + 1)
    return { ...row, key: `${name} ${seen.get(name)}` }
  })
}

export const haveSameLesson = (a: Row, b: Row): boolean =>
  a.page !== null && b.page !== null && linkOfPart(a.part) === linkOfPart(b.part)

const pageAfter = ({ lesson, page }: Row): string | undefined =>
  lesson[lesson.indexOf(page ?? '') + 1]

/** A caption may lean on the page before it in its lesson, as “This time the reply is lost” does. */
export function followsSkippedPage(row: Row, rows: readonly Row[]): boolean {
  const before = rows.filter((each) => haveSameLesson(each, row) && pageAfter(each) === row.page)
  return !row.isSkipped && before.length > 0 && before.every(({ isSkipped }) => isSkipped)
}

/** Whether one part can hold both rows, and then plays them in this order. */
const follows = (row: Row, last: Row): boolean =>
  haveSameLesson(last, row) &&
  pageAfter(last) === row.page &&
  inPlayedOrder(row.part, [last.page ?? '', row.page ?? ''])[0] === last.page

/** The rows in runs, each of which keeps its lesson's order and so can be one part. */
export function runsOfRows(rows: readonly Row[]): Row[][] {
  const runs: Row[][] = []
  for (const row of rows) {
    const last = runs.at(-1)?.at(-1)
    if (last && follows(row, last)) runs.at(-1)?.push(row)
    else runs.push([row])
  }
  return runs
}

export function partOfRun(run: readonly Row[]): LecturePart {
  const [first, last] = [run[0] as Row, run.at(-1) as Row]
  const { isSkipped: _, ...part } = first.part
  const skips = run.flatMap(({ page, isSkipped }) => (isSkipped ? (page ?? '') : []))
  const skipping =
    skips.length === run.length ? { isSkipped: true as const } : skips[0] && { skips }
  if (first.page === null) return { ...part, ...skipping }
  const before = pageAfter(last)
  const words = run.flatMap((row) => row.words)
  return inCurrentOrder({
    title: part.title,
    link: part.link,
    ...(first.page !== first.lesson[0] && { from: first.page }),
    ...(before && { before }),
    ...skipping,
    ...(words.length > 0 && { words }),
  })
}

/** The rows under each heading of the outline. Single pages that stand within a lesson stay under its heading. */
export function groupsOf(rows: readonly Row[]): Row[][] {
  const runs = runsOfRows(rows)
  const groups: Row[][] = []
  for (let i = 0; i < runs.length;) {
    const [head] = runs[i] as [Row]
    const isNew = (row: Row, end: number): boolean =>
      !runs
        .slice(i, end)
        .flat()
        .some((each) => haveSameLesson(each, row) && each.page === row.page)
    let end = i + 1
    for (const [j, run] of [...runs.entries()].slice(end)) {
      // A second copy of the whole lesson gets a heading of its own.
      const continues =
        haveSameLesson(head, run[0] as Row) &&
        (run.length === 1 || run.some((row) => isNew(row, j)))
      if (continues) end = j + 1
      else if (run.length > 1) break
    }
    groups.push(runs.slice(i, end).flat())
    i = end
  }
  return groups
}

/** A library's page whose lesson is wholly in the outline can only be skipped, so that it can be found again. */
export function isRemovable(row: Row, rows: readonly Row[]): boolean {
  const others = rows.filter((each) => each !== row && haveSameLesson(each, row))
  const pages = new Set(others.map(({ page }) => page))
  const isOwn = row.page === null || Boolean(row.opening?.annotation)
  return isOwn || pages.has(row.page) || pages.size < row.lesson.length - 1
}

export const shownRows = (rows: readonly Row[]): Row[] => rows.filter((row) => !row.isSkipped)

export const minutesOf = (rows: readonly Row[]): number =>
  Math.ceil(shownRows(rows).reduce((sum, { minutes }) => sum + minutes, -1e-9))
