/** The slides of one lesson: its title, each step, each answer and the takeaway. */

import { ruleLines } from '../../../../analysis/rules/plain-text.ts'
import { literal, withoutMarks } from '../../../../analysis/wording/marks.ts'
import { paragraphsOf } from '../../../../base/marked-text.ts'
import type { Reading } from '../../../../scenario/document/document.ts'
import { readingAddress } from '../../../../scenario/document/story/reading-address.ts'
import { panelText } from '../../../../scenario/registry/handout.ts'
import { drawsRules } from '../../../drawing/picture/draws-rules.ts'
import { inksHere } from '../../../lesson/story/caption.tsx'
import type { AppState } from '../../../store/app-state.ts'
import { pictureRuns } from '../../../store/pictures/step-focus.ts'
import {
  allFeedback,
  filledHere,
  joinTexts,
  pageText,
  type QuestionText,
} from '../../../store/story/page-text.ts'
import { type HandoutStep, handoutSteps, keepsAnswers, omitsTakeaway } from '../handout-steps.ts'
import { addressInLesson, addressOfPage } from '../page-link.ts'
import { shownValues, showsTakeaway, type WalkedLesson } from '../walk-lesson.ts'
import {
  markedParagraphs,
  noticeParagraph,
  type Paragraph,
  plainParagraph,
  type Slide,
} from './slide.ts'
import { drawDiagram, drawFigure } from './slide-picture.tsx'

export const captionOf = (state: AppState, text: string | undefined, lead?: string): Paragraph[] =>
  markedParagraphs(filledHere(state, text, lead))

const notesOf = (...texts: readonly (string | undefined)[]): string[] =>
  paragraphsOf(joinTexts(...texts)).map(withoutMarks)

/** The whole list, if the picture draws some of it. A slide's picture is an image, from which nobody can copy. */
export function rulesInNotes(state: AppState): string[] {
  const rules = pictureRuns(state).find((run) => drawsRules([run]) || run.step?.show?.quotedRules)
    ?.model.setup.rules
  return rules ? ruleLines(rules).flatMap((line) => line.trim() || []) : []
}

export const noticesOf = (state: AppState): Paragraph[] =>
  pageText(state).notices.map(noticeParagraph)

export function terminalOf({ run, cursor }: AppState): Paragraph[] {
  const text = run && panelText(run.trace, run.trace.prefix(cursor))
  return text ? text.split('\n').map((line) => ({ ...plainParagraph(line), isTerminal: true })) : []
}

const readingLine = ({ citation, why, url }: Reading): string =>
  [citation, why, url && readingAddress(url)].filter(Boolean).join(' ')

/** A slide without its address. */
type Content = Omit<Slide, 'url'>

function titleSlide(lesson: WalkedLesson): Content {
  const { start } = lesson
  const { title = '', asks, notes } = start.document ?? {}
  return {
    title,
    isTitle: true,
    caption: [
      ...(asks && asks !== title ? [plainParagraph(asks)] : []),
      ...captionOf(start, shownValues(lesson), 'Changed parameters.'),
    ],
    notes: [
      ...notesOf(
        filledHere(start, notes?.problem, 'The problem.'),
        filledHere(start, notes?.prerequisites, 'What to know first.'),
        filledHere(start, notes?.assumptions, 'Assumptions.'),
        filledHere(start, notes?.history, 'History.'),
      ),
      ...(notes?.readings?.length ? ['Further reading:', ...notes.readings.map(readingLine)] : []),
    ],
  }
}

const questionOf = ({ lead, text, choices }: QuestionText): Paragraph[] => [
  ...markedParagraphs(`**${lead}.** ${text}`),
  ...choices.map((choice, i) => ({ ...plainParagraph(choice), number: i + 1 })),
]

export function stepSlide(state: AppState): Content {
  const { title, caption, note, question } = pageText(state)
  return {
    title: title || 'The end of the run',
    caption: [
      ...noticesOf(state),
      ...markedParagraphs(caption, inksHere(state)),
      ...(question ? questionOf(question) : []),
      ...terminalOf(state),
    ],
    notes: notesOf(
      question?.answer && `The next slide has the answer: ${literal(question.answer)}`,
      note,
    ).concat(rulesInNotes(state)),
    draw: () => drawDiagram(state),
  }
}

function answerSlide(state: AppState): Content | null {
  const { title, note, question } = pageText(state)
  if (!question) return null
  const answer = markedParagraphs(literal(question.answer)).map(({ pieces, ...paragraph }) => ({
    ...paragraph,
    pieces: pieces.map((piece) => ({ ...piece, bold: true })),
  }))
  return {
    title: `The answer: ${title}`,
    caption: [
      ...noticesOf(state),
      ...markedParagraphs(question.text),
      ...answer,
      ...markedParagraphs(joinTexts(question.reasonNotice, question.reason), inksHere(state)),
      ...terminalOf(state),
    ],
    notes: notesOf(note, allFeedback(question)).concat(rulesInNotes(state)),
    draw: () => drawDiagram(state),
  }
}

function takeawaySlide(state: AppState): Content | null {
  if (!state.document?.takeaway) return null
  const { title, caption, note } = pageText(state)
  return {
    title,
    caption: [...noticesOf(state), ...markedParagraphs(caption)],
    notes: notesOf(note),
    draw: () => drawDiagram(state),
  }
}

/** `page` is the address of the site, to which each slide's link is added. */
export function lessonSlides(lesson: WalkedLesson, page: string, hasAnswers = true): Slide[] {
  const { start, end, continues } = lesson
  const isWhole = !keepsAnswers(lesson, hasAnswers)
  const at = (state: AppState, content: Content | null): Slide[] => {
    if (!content) return []
    const url = (content.isTitle ? addressInLesson : addressOfPage)(page, state)
    return [{ ...content, ...(!isWhole && { notes: [] }), url }]
  }
  const slidesOf = ({ state, answer, answersStep, figure }: HandoutStep): Slide[] => {
    if (figure) return at(state, { ...stepSlide(state), draw: () => drawFigure(figure) })
    if (answersStep === null)
      return [...at(state, stepSlide(state)), ...(answer ? at(answer, answerSlide(answer)) : [])]
    // Its picture could give an earlier answer away, so only its own question stays.
    const { draw: _, ...words } = stepSlide(state)
    return at(state, pageText(state).question && words)
  }
  return [
    ...(continues ? [] : at(start, titleSlide(lesson))),
    ...handoutSteps(lesson, hasAnswers).flatMap(slidesOf),
    ...(showsTakeaway(lesson) && !omitsTakeaway(lesson, hasAnswers)
      ? at(end, takeawaySlide(end))
      : []),
  ]
}
