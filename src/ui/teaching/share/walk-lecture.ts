/** Goes through the parts of a lecture that are not skipped, for a deck or a handout. */

import { isSameLesson, linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import type { StudentsLecture, StudentsPart } from '../../../sharing/links/students-link.ts'
import { findScenario } from '../../site/loading/library.ts'
import type { AppState, Opening } from '../../store/app-state.ts'
import { mainInputsOf } from '../../store/links/lecture.ts'
import { readLink } from '../../store/links/link.ts'
import { isRound } from '../../store/scenario.ts'
import { decodedPart, isOwnPage, lessonStarts } from '../../store/story/lecture-part.ts'
import { questionHere } from '../../store/story/questions.ts'
import type { Figure } from './figure/fitted-figure.ts'
import { lessonOpening, type WalkedLesson, walkLesson } from './walk-lesson.ts'
import '../../store/links/own-document.ts'

export interface WalkedPart {
  readonly part: StudentsPart
  readonly opening: Opening
  /** Null for a challenge or an own page. */
  readonly lesson: WalkedLesson | null
  /** It is an own page that could give away the answer to an earlier question. */
  readonly isOmitted?: boolean
}

export interface ExportedLecture extends StudentsLecture {
  /** If its pages are a scenario's actions: the figure of the page at this instant. */
  readonly figureAt?: (ns: number) => Promise<Figure>
}

export interface Walk {
  readonly hasAnswers: boolean
  readonly signal: AbortSignal
  /** Called before each part. */
  readonly report?: (part: StudentsPart) => void
}

/** Walks all parts of a lesson together, because its steps are numbered through, and one may answer another's question. */
async function walkParts(
  { figureAt, ...lecture }: ExportedLecture,
  parts: readonly StudentsPart[],
  { hasAnswers, signal }: Walk,
): Promise<WalkedPart[]> {
  const [first] = parts as [StudentsPart]
  const read = await readLink(linkOfPart(first), findScenario)
  if (!read.ok) throw new Error(read.sentence)
  const { opening } = read
  if (opening.challenge || isOwnPage(first))
    return parts.map((part) => ({ part, opening, lesson: null }))
  const start = lessonOpening(opening, mainInputsOf(opening))
  const allSteps: WalkedLesson['steps'][number][] = []
  const walked: WalkedPart[] = []
  for (const part of parts) {
    const inLecture = { ...start, lecture: { ...lecture, index: lecture.lessons.indexOf(part) } }
    const lesson = await walkLesson(inLecture, hasAnswers, signal)
    const steps = await Promise.all(
      lesson.steps.map(async (step) => ({
        ...step,
        number: allSteps.length + step.number,
        figure: await figureAt?.(step.state.cursor.time),
      })),
    )
    allSteps.push(...steps)
    const continues = !lessonStarts(lecture.lessons).includes(part)
    const place = { continues, isContinued: part !== parts.at(-1), allSteps }
    walked.push({ part, opening, lesson: { ...lesson, steps, ...place } })
  }
  return walked
}

interface Asked {
  readonly part: StudentsPart
  readonly state: AppState
}

/** A round of practice has runs of its own, which no other page shows. */
const questionsIn = ({ part, lesson }: WalkedPart): Asked[] =>
  (lesson?.steps ?? []).flatMap(({ state }) =>
    questionHere(state) && !isRound(state) ? { part, state } : [],
  )

/** Own pages are mixed with the library's, so a page may answer a question that another lesson has asked about its scenario. */
async function afterQuestions(
  walked: WalkedPart,
  asked: readonly Asked[],
  isAskedLater: (scenario: string) => Promise<boolean>,
): Promise<WalkedPart> {
  const { part, opening, lesson } = walked
  const earlierQuestions = asked
    .filter((each) => !isSameLesson(each.part, part))
    .flatMap(({ state }) => (state.document?.id === opening.document.id ? state : []))
  if (earlierQuestions.length === 0 || opening.challenge) return walked
  if (!lesson) return { ...walked, isOmitted: true }
  const hasLaterQuestion = await isAskedLater(opening.document.id)
  return { ...walked, lesson: { ...lesson, earlierQuestions, hasLaterQuestion } }
}

export async function* walkLecture(
  lecture: ExportedLecture,
  walk: Walk,
): AsyncGenerator<WalkedPart> {
  const shown = lecture.lessons.filter(({ isSkipped }) => !isSkipped)
  const ahead = new Map<StudentsPart, WalkedPart>()
  const asked: Asked[] = []
  async function walkedPart(part: StudentsPart): Promise<WalkedPart> {
    if (!ahead.has(part)) {
      const parts = shown.filter((each) => isSameLesson(each, part))
      const walked = await walkParts(lecture, parts, walk).catch((error: Error) => {
        throw new Error(`“${part.title}”: ${error.message}`)
      })
      for (const each of walked) ahead.set(each.part, each)
    }
    return ahead.get(part) as WalkedPart
  }
  for (const [i, part] of shown.entries()) {
    const isAskedLater = async (scenario: string): Promise<boolean> => {
      const later = shown
        .slice(i + 1)
        .filter((each) => decodedPart(each)?.inputs.scenario === scenario)
      for (const each of later) if (questionsIn(await walkedPart(each)).length > 0) return true
      return false
    }
    walk.report?.(part)
    const walked = await walkedPart(part)
    yield walk.hasAnswers ? walked : await afterQuestions(walked, asked, isAskedLater)
    asked.push(...questionsIn(walked))
    ahead.delete(part)
  }
}
