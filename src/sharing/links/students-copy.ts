/**
 * A teacher's work has two copies. The teacher's is what the browser stores. The students' has no notes, no skipped page of
 * the teacher's own and nothing that gives a challenge away, and is what every link and export holds by default.
 */

import { cached } from '../../base/cached.ts'
import type { LectureContents, LecturePart } from './lecture.ts'
import { atFirstPart, isOwnPageLink, isSkippedIn } from './lecture-pages.ts'
import { decodePart, isSameText } from './link-text.ts'
import { withStudentsScenario } from './own-scenario.ts'
import type { Carrier } from './payloads.ts'
import { LINK, publicPart } from './public-fields.ts'
import { type LinkState, USUAL_VIEW } from './state.ts'
import { challengeForStudents } from './students-challenge.ts'
import { atRenamedStep, type CopiedPart, partForStudents } from './students-lecture.ts'
import type { StudentsLecture, StudentsLink, StudentsPart } from './students-link.ts'
import { type Disclosure, pagesOfSteps, stepsForStudents } from './students-steps.ts'

type Parts = readonly (CopiedPart | null)[]

/** The address is written after every action, and the lecture seldom changes between two. */
const knownParts = cached((_: readonly LecturePart[]) => new Map<boolean, Parts>())

function partsForStudents(
  carrier: Carrier,
  lessons: readonly LecturePart[],
  disclosure: Disclosure,
): Parts {
  const known = knownParts(lessons)
  const parts =
    known.get(disclosure.hasNotes) ??
    lessons.map((part) => partForStudents(carrier, part, lessons, disclosure))
  known.set(disclosure.hasNotes, parts)
  return parts
}

const partsOf = (parts: Parts): StudentsPart[] => parts.flatMap((each) => each?.part ?? [])

export const lectureForStudents = (
  carrier: Carrier,
  { title, lessons }: LectureContents,
  disclosure: Disclosure,
): StudentsLecture => ({ title, lessons: partsOf(partsForStudents(carrier, lessons, disclosure)) })

/** The link that opens a lecture at its first page. Null if the link of that part is damaged. */
export function startOfLecture(carrier: Carrier, contents: StudentsLecture): StudentsLink | null {
  const lecture = atFirstPart(contents)
  const part = lecture.lessons[lecture.index]
  const link = part && decodePart(carrier, part)
  return link ? ({ ...link, lecture } as LinkState as StudentsLink) : null
}

/** Whether a link to a lecture shows something that students do not get: a skipped page, or steps that are being corrected. */
export function showsPrivatePage(carrier: Carrier, link: LinkState): boolean {
  const { lecture, annotation, page, step } = link
  const part = lecture?.lessons[lecture.index]
  const own = part && decodePart(carrier, part)
  if (!part) return false
  if (!own || part.isSkipped) return true
  if (annotation && !annotation.challenge && !isSameText(annotation, own.annotation)) return true
  return !isOwnPageLink(own) && isSkippedIn(part, page?.step ?? step ?? '')
}

function withoutNotes(link: LinkState, disclosure: Disclosure): LinkState {
  const { annotation: written } = link
  if (!written || written.challenge) return link
  const { annotation } = stepsForStudents(written, pagesOfSteps(written), disclosure)
  return annotation === written ? link : { ...link, annotation }
}

function emptyLink({ inputs, document }: LinkState): LinkState {
  const { scenario, revision, seed } = inputs
  return {
    inputs: { scenario, revision, seed, parameters: {}, interventions: [] },
    ...(document && { document }),
    cursor: { time: 0, ordinal: -1 },
    selection: null,
    view: USUAL_VIEW,
  }
}

/** Without its id, a scenario never replaces the one that its author's browser has stored. */
export function withoutScenarioId(link: LinkState): LinkState {
  if (link.ownScenario?.id === undefined) return link
  const { id, ...ownScenario } = link.ownScenario
  return { ...link, ownScenario }
}

/** A link to a page that students do not get leads to the lecture's first page instead. */
function withoutPrivatePages(
  carrier: Carrier,
  given: LinkState,
  disclosure: Disclosure,
): LinkState {
  const link = challengeForStudents(withStudentsScenario(given))
  if (!link.lecture) return withoutNotes(link, disclosure)
  const { lessons, index } = link.lecture
  const parts = partsForStudents(carrier, lessons, disclosure)
  const contents = lectureForStudents(carrier, link.lecture, disclosure)
  const here = parts[index]
  const hasSteps = link.annotation !== undefined && !link.annotation.challenge
  const hasLostStep = hasSteps && link.step !== undefined && !here?.pages?.has(link.step)
  if (!here || hasLostStep || showsPrivatePage(carrier, link))
    return startOfLecture(carrier, contents) ?? emptyLink(link)
  const lecture = { ...contents, index: partsOf(parts.slice(0, index)).length }
  const annotation = hasSteps && decodePart(carrier, here.part)?.annotation
  return annotation && here.pages
    ? atRenamedStep({ ...link, annotation, lecture }, here.pages)
    : { ...link, lecture }
}

export const studentsCopy = (
  carrier: Carrier,
  link: LinkState,
  disclosure: Disclosure,
): StudentsLink =>
  publicPart(withoutPrivatePages(carrier, link, disclosure), LINK, disclosure) as StudentsLink
