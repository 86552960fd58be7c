/** The words of a lesson's page. The screen, the presenter's window, the deck and the handout only lay them out. */

import { type Figures, filledText } from '../../../analysis/story/placeholders.ts'
import { wantsNumber } from '../../../analysis/story/predictions.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import { valueWords } from '../../../analysis/wording/numbers.ts'
import { cached } from '../../../base/cached.ts'
import type {
  Prediction,
  ScenarioDocument,
  StoryStep,
} from '../../../scenario/document/document.ts'
import { changedParameters } from '../../../scenario/document/parameters.ts'
import { isPlain, runKey, TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { captionOfPassages, noteOfPage, wordsOf } from '../../../sharing/links/lecture-words.ts'
import type { AppState } from '../app-state.ts'
import { needsCaption } from '../changes/experiment.ts'
import { describesOwnRun } from '../changes/values.ts'
import { storyInputs } from '../modes/bookmark.ts'
import { answerHere, isAtTakeaway } from '../modes/mode.ts'
import { isRound } from '../scenario.ts'
import { partHere } from './lecture-part.ts'
import { annotationNotice, valuesNotice } from './page-notices.ts'
import { isLessonRun } from './pages.ts'
import { questionHere, runAnswer } from './questions.ts'
import { hasScore, resultsOf } from './review.ts'
import { preparedRun } from './step-runs.ts'
import { captionHere, stepHere } from './steps.ts'

export interface QuestionText {
  readonly lead: 'Question' | 'Predict'
  readonly text: string
  /** None if the user's parameters give a number that no choice holds. */
  readonly choices: readonly string[]
  /** The right choice after its number, or else the result. It is empty until the run has decided. */
  readonly answer: string
  /** Says so if the reason was written for other parameters. */
  readonly reasonNotice: string
  readonly reason: string
  /** For each choice, why it is wrong. That is known only for the lesson's own parameters. */
  readonly feedback: readonly string[]
}

/** A text has its values filled in, may have **bold** words and several paragraphs, and is empty if the page lacks it. */
export interface PageText {
  readonly title: string
  readonly notices: readonly string[]
  /** An answer has the caption of its question. */
  readonly caption: string
  /** The caption with its placeholders, which is how a tie quotes it. */
  readonly template: string
  readonly note: string
  readonly question: QuestionText | null
}

type OpenLesson = AppState & { readonly document: ScenarioDocument }

const BLANK: PageText = {
  title: '',
  notices: [],
  caption: '',
  template: '',
  note: '',
  question: null,
}

export const joinTexts = (...texts: readonly (string | false | undefined)[]): string =>
  texts.filter(Boolean).join('\n\n')

export function figuresOfRun(state: Pick<OpenLesson, 'document' | 'run' | 'prepared'>): Figures {
  const { document, run } = state
  return {
    metrics: run?.summary?.metrics ?? null,
    metricsOf: (id) => preparedRun(state, id)?.summary?.metrics,
    named: document.metrics,
    switches: document.switches,
    turned: run?.inputs.parameters ?? {},
    rules: run?.setup.rules,
  }
}

/** An author's text with the values of the run on screen. `lead` stands before it in bold. */
export function filledHere(state: AppState, text: string | undefined, lead?: string): string {
  const { document } = state
  if (!document || !text) return ''
  return filledText(lead ? `**${lead}** ${text}` : text, figuresOfRun({ ...state, document }))
}

/** The run whose numbers a caption quotes. Beside a moved slider, that is the run for which it was written. */
export const quotedRun = (state: AppState): AppState['run'] =>
  state.named !== null && describesOwnRun(state, stepHere(state))
    ? preparedRun(state, state.named)
    : state.run

/** A question and its caption quote the run in which it was asked, also while its answer plays in another. */
function figuresOfStep(state: OpenLesson): Figures {
  const { document, prepared } = state
  const inputs = storyInputs(state)
  if (!inputs || inputs === state.inputs)
    return figuresOfRun({ document, prepared, run: quotedRun(state) })
  return figuresOfRun({ document, prepared, run: prepared.get(runKey(document, inputs)) ?? null })
}

/** An explanation quotes the run that answers its question, also before that is on screen. */
function figuresOfAnswer(state: OpenLesson, question: Prediction | null): Figures {
  const figures = figuresOfRun(state)
  const metrics = !answerHere(state) && state.backgroundResults[question?.id ?? '']
  return metrics && metrics !== 'broken-off'
    ? { ...figures, metrics, turned: { ...figures.turned, ...question?.overrides } }
    : figures
}

function reasonNotice(state: OpenLesson, question: Prediction): string {
  if (!question.because || question.run || isPlain(question)) return ''
  const changed = changedParameters(state.document, storyInputs(state)?.parameters ?? {})
  return Object.keys(changed).some((key) => question.overrides?.[key] === undefined)
    ? 'That is the answer with the changed parameters. With the defaults:'
    : ''
}

function questionText(state: OpenLesson, question: Prediction): QuestionText {
  const { choices, because, unit = '' } = question
  const found = runAnswer(state, question)
  const right = choices[found?.choice ?? -1]
  const result = found ? `Result: ${valueWords(found.value, unit)}.` : ''
  const figures = figuresOfAnswer(state, question)
  const hasFeedback = found !== null && isLessonRun(state)
  return {
    lead: isPlain(question) ? 'Question' : 'Predict',
    text: filledText(question.question, figuresOfStep(state)) || question.question,
    choices: wantsNumber(found) ? [] : choices.map(({ text }) => text),
    answer: right ? `${choices.indexOf(right) + 1}. ${right.text}` : result,
    reasonNotice: reasonNotice(state, question),
    reason: filledText(because, figures),
    feedback: choices.map((choice) =>
      hasFeedback && choice !== right ? filledText(choice.feedback, figures) : '',
    ),
  }
}

/** The feedback on all the wrong choices, for a reader who has chosen none. */
export const allFeedback = ({ choices, feedback }: QuestionText): string =>
  joinTexts(
    ...choices.map(
      (choice, i) => feedback[i] && `**Why not ${i + 1}** (${literal(choice)})? ${feedback[i]}`,
    ),
  )

const writtenCaption = (step: StoryStep): string => `${step.text} ${step.try ?? ''}`.trim()

function stepText(state: OpenLesson, step: StoryStep): Partial<PageText> {
  const varied = captionHere(state)
  if (needsCaption(state) && !varied) return { title: 'Simulating…' }
  const question = questionHere(state)
  const template = varied?.text ?? (answerHere(state) ? step.text : writtenCaption(step))
  const note = filledText(step.note, figuresOfAnswer(state, question))
  const warning =
    !isLessonRun(state) && '**This note was written for the lesson’s own parameters.**'
  return {
    title: varied?.title ?? step.title,
    template,
    caption: filledText(template, figuresOfStep(state)),
    note: note && joinTexts(warning, note),
    question: question && questionText(state, question),
  }
}

export const takeawayTitle = ({ takeaway }: ScenarioDocument): string =>
  takeaway ? (takeaway.title ?? 'Takeaway') : 'Results'

function reviewText(state: OpenLesson): Partial<PageText> {
  const results = resultsOf(state)
  if (!hasScore(results)) return {}
  const right = results.filter(({ isRight }) => isRight).length
  return {
    title: `You answered ${right} of ${results.length} correctly`,
    caption: results.some(({ isCorrected }) => isCorrected) ? 'The first answer counts.' : '',
  }
}

function takeawayText(state: OpenLesson): Partial<PageText> {
  const { takeaway, notes } = state.document
  const asked = (notes?.questions ?? []).map(({ question, answer }) =>
    filledHere(state, `${question} ${answer}`, 'Students ask:'),
  )
  const part = partHere(state)
  const own = wordsOf(part, TAKEAWAY)
  return {
    title: own?.title?.trim() || takeawayTitle(state.document),
    caption: joinTexts(
      filledHere(state, own?.passages ? captionOfPassages(own.passages) : takeaway?.text),
      filledHere(state, takeaway?.today, 'In use today.'),
    ),
    note: joinTexts(
      part && filledHere(state, noteOfPage(state.document, part, TAKEAWAY)),
      filledHere(state, takeaway?.omits, 'Not modelled.'),
      ...asked,
    ),
    ...(isRound(state) && reviewText(state)),
  }
}

function writePage(state: OpenLesson): PageText {
  const step = stepHere(state)
  return {
    ...BLANK,
    notices: [valuesNotice(state), annotationNotice(state)].filter(Boolean),
    ...(isAtTakeaway(state) ? takeawayText(state) : step && stepText(state, step)),
  }
}

/** Several components read the page in each frame. */
const writtenPage = cached(writePage)

export function pageText(state: AppState): PageText {
  if (!state.document) return BLANK
  return writtenPage(state as OpenLesson)
}
