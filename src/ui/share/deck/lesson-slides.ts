/** The slides of one lesson: its title, each step, each answer and the takeaway. */
import { withoutMarks } from '../../../analysis/marks.ts'
import { valueWords } from '../../../analysis/numbers.ts'
import { filled } from '../../../analysis/placeholders.ts'
import type { Prediction } from '../../../document/document.ts'
import { changedParameters } from '../../../document/parameters.ts'
import { isPlain } from '../../../document/pictures.ts'
import { panelText } from '../../../registry/handout.ts'
import type { Inks } from '../../glossary/keyword-pieces.ts'
import type { AppState } from '../../store/app-state.ts'
import { linkOf } from '../../store/links/link.ts'
import { isLessonRun } from '../../store/story/pages.ts'
import { questionHere, runAnswer } from '../../store/story/questions.ts'
import { mainInputs } from '../../store/story/step-runs.ts'
import { stepHere } from '../../store/story/steps.ts'
import { inksHere } from '../../story/caption.tsx'
import { figuresOfRun } from '../../story/prose.tsx'
import { forStudents } from '../for-students.ts'
import type { WalkedLesson } from '../walk-lesson.ts'
import { markedParagraph, type Paragraph, plainParagraph, type Slide } from './slide.ts'
import { drawDiagram } from './slide-picture.tsx'

/** The paragraphs of an author's text, with the values of the state's run. `lead` stands before the first. */
function filledText(state: AppState, text: string | undefined, lead?: string): string[] {
  const { document } = state
  if (!document || !text) return []
  const values = figuresOfRun({ ...state, document })
  return (lead ? `**${lead}** ${text}` : text)
    .split(/\n\s*\n/)
    .map((paragraph) => filled(paragraph, values))
    .filter(Boolean)
}

export const captionOf = (state: AppState, text: string | undefined, inks?: Inks): Paragraph[] =>
  filledText(state, text).map((paragraph) => markedParagraph(paragraph, inks))

const notesOf = (state: AppState, text: string | undefined, lead?: string): string[] =>
  filledText(state, text, lead).map(withoutMarks)

export function terminalOf({ run, cursor }: AppState): Paragraph[] {
  const text = run && panelText(run.trace, run.trace.prefix(cursor))
  return text ? text.split('\n').map((line) => ({ ...plainParagraph(line), isTerminal: true })) : []
}

function changedKeys(state: AppState): string[] {
  const { document } = state
  return document
    ? Object.keys(changedParameters(document, mainInputs(state, document).parameters))
    : []
}

/** A slide without its address. */
type Content = Omit<Slide, 'url'>

function titleSlide(state: AppState): Content {
  const { title = '', asks, notes, switches: parameters = [] } = state.document ?? {}
  const changed = parameters
    .filter(({ key }) => changedKeys(state).includes(key))
    .map(({ key, label }) => `${label}: {switch:${key}}`)
    .join('; ')
  return {
    title,
    isTitle: true,
    caption: [
      ...(asks && asks !== title ? [plainParagraph(asks)] : []),
      ...captionOf(state, changed && `**Changed parameters.** ${changed}`),
    ],
    notes: [
      ...notesOf(state, notes?.problem, 'The problem.'),
      ...notesOf(state, notes?.prerequisites, 'What to know first.'),
      ...notesOf(state, notes?.assumptions, 'Assumptions.'),
      ...notesOf(state, notes?.history, 'History.'),
    ],
  }
}

const choicesOf = ({ choices }: Prediction): Paragraph[] =>
  choices.map(({ text }, i) => ({ ...plainParagraph(text), number: i + 1 }))

/** The right choice, or else the value that no choice holds. */
function resultOf(state: AppState, question: Prediction): { text: string; number?: number } {
  const { choice = null, value = null } = runAnswer(state, question) ?? {}
  return choice === null
    ? { text: `Result: ${valueWords(value, question.unit ?? '')}.` }
    : { text: question.choices[choice]?.text ?? '', number: choice + 1 }
}

function questionOf(state: AppState, answer: AppState, question: Prediction): Paragraph[] {
  const lead = isPlain(question) ? 'Question' : 'Predict'
  const hasChoices = resultOf(answer, question).number !== undefined
  return [
    ...captionOf(state, `**${lead}.** ${question.question}`),
    ...(hasChoices ? choicesOf(question) : []),
  ]
}

function stepNote(state: AppState): string[] {
  const note = notesOf(state, stepHere(state)?.note)
  return note.length === 0 || isLessonRun(state)
    ? note
    : [...note, 'This note was written for the lesson’s own parameters.']
}

function stepSlide(state: AppState, answer: AppState | null): Content {
  const [step, question] = [stepHere(state), questionHere(state)]
  const result = question && answer && resultOf(answer, question)
  const numbered = result?.number ? `${result.number}. ${result.text}` : result?.text
  return {
    title: step?.title ?? 'The end of the run',
    caption: [
      ...captionOf(state, step?.text, inksHere(state)),
      ...(question && answer ? questionOf(state, answer, question) : []),
      ...terminalOf(state),
    ],
    notes: [
      ...(numbered ? [`The next slide has the answer: ${numbered}`] : []),
      ...stepNote(state),
      ...notesOf(state, step?.try),
    ],
    draw: () => drawDiagram(state),
  }
}

function answerSlide(state: AppState, asked: AppState, question: Prediction): Content {
  const { text, ...place } = resultOf(state, question)
  const isOfOtherParameters =
    question.because &&
    !isPlain(question) &&
    !question.run &&
    changedKeys(state).some((key) => question.overrides?.[key] === undefined)
  const feedback = question.choices.flatMap((choice, i) =>
    i + 1 === place.number || !isLessonRun(state)
      ? []
      : notesOf(state, choice.feedback, `Why not ${i + 1}?`),
  )
  return {
    title: `The answer: ${stepHere(asked)?.title}`,
    caption: [
      ...captionOf(state, question.question),
      { pieces: [{ text, bold: true }], ...place },
      ...(isOfOtherParameters
        ? [plainParagraph('That is the answer with the changed parameters. With the defaults:')]
        : []),
      ...captionOf(state, question.because, inksHere(state)),
      ...terminalOf(state),
    ],
    notes: [...stepNote(asked), ...feedback],
    draw: () => drawDiagram(state),
  }
}

function takeawaySlide(state: AppState): Content | null {
  const { takeaway, notes } = state.document ?? {}
  if (!takeaway) return null
  return {
    title: takeaway.title ?? 'Takeaway',
    caption: [
      ...captionOf(state, takeaway.text),
      ...captionOf(state, takeaway.today && `**In use today.** ${takeaway.today}`),
    ],
    notes: [
      ...notesOf(state, takeaway.omits, 'Not modelled.'),
      ...(notes?.questions ?? []).flatMap(({ question, answer }) =>
        notesOf(state, answer, `Students ask: ${question}`),
      ),
    ],
    draw: () => drawDiagram(state),
  }
}

/** `page` is the address of the site, to which each slide's link is added. */
export function lessonSlides({ start, steps, end }: WalkedLesson, page: string): Slide[] {
  const at = (state: AppState, content: Content | null): Slide[] =>
    content ? [{ ...content, url: page + linkOf(forStudents(state)) }] : []
  return [
    ...at(start, titleSlide(start)),
    ...steps.flatMap(({ state, answer }) => {
      const question = questionHere(state)
      return [
        ...at(state, stepSlide(state, answer)),
        ...(answer && question ? at(answer, answerSlide(answer, state, question)) : []),
      ]
    }),
    ...at(end, takeawaySlide(end)),
  ]
}
