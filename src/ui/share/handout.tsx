/** A lesson on paper: each step with its picture and question, and optionally the answers, the notes and the map. */

import type { ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { valueWords } from '../../analysis/numbers.ts'
import { changedParameters } from '../../document/parameters.ts'
import { isPlain } from '../../document/pictures.ts'
import { panelText } from '../../registry/handout.ts'
import { LessonSvg } from '../picture/lesson-svg.tsx'
import type { AppState } from '../store/app-state.ts'
import { linkOf } from '../store/links/link.ts'
import { figuresHere, pictureRuns } from '../store/pictures/step-focus.ts'
import { loadPlots } from '../store/pictures/sweep-plots.ts'
import { questionHere, runAnswer } from '../store/story/questions.ts'
import { mainInputs } from '../store/story/step-runs.ts'
import { stepHere } from '../store/story/steps.ts'
import { reachOf } from './addresses.ts'
import { forStudents } from './for-students.ts'
import { HandoutMap } from './handout-map.tsx'
import { NotesAfter, NotesBefore } from './handout-notes.tsx'
import { type HandoutStep, handoutSteps } from './handout-steps.ts'
import { type At, Text } from './handout-text.tsx'
import { type LessonMap, lessonMaps } from './lesson-maps.ts'
import { LARGE_QR_MAX_LENGTH, QR_MAX_LENGTH, QrCode } from './qr-code.tsx'
import { type WalkedLesson, walkLesson } from './walk-lesson.ts'
import './handout.css'

const PICTURE = { width: 840, height: 600 }

export interface HandoutParts {
  readonly answers: boolean
  readonly notes: boolean
  readonly map: boolean
}

/** The handout replaces the page in print until `signal` fires; some browsers print after print() returns. */
export async function printHandout(
  state: AppState,
  { page, ...parts }: HandoutParts & { readonly page: string },
  signal: AbortSignal,
): Promise<void> {
  if (!state.document) return
  const inputs = mainInputs(state, state.document)
  // The story was written for the run without the user's faults.
  const opening = {
    document: state.document,
    authored: state.authored,
    // Keeps the link of a teacher's lesson short.
    annotation: state.annotation,
    base: state.base,
    inputs: { ...inputs, interventions: [] },
  }
  const lesson = await walkLesson(opening, parts.answers, signal)
  const shown = [
    lesson.end,
    ...lesson.steps.flatMap(({ state, answer }) => [state, answer ?? state]),
  ]
  await loadPlots(state.document, shown.flatMap(figuresHere))
  const hasMap = parts.map && !keepsAnswers(lesson, parts)
  const maps = hasMap ? await lessonMaps(state.document, state.whatIf.kind, signal) : []
  signal.throwIfAborted()
  const holder = document.body.appendChild(document.createElement('article'))
  holder.className = 'handout'
  holder.dataset.theme = 'light'
  const root = createRoot(holder)
  signal.addEventListener('abort', () => {
    holder.remove()
    queueMicrotask(() => root.unmount())
  })
  const url = page + linkOf(forStudents(lesson.start))
  flushSync(() => root.render(<Handout lesson={lesson} parts={parts} maps={maps} url={url} />))
  print()
}

function changedKeys(state: AppState): string[] {
  const { document } = state
  return document
    ? Object.keys(changedParameters(document, mainInputs(state, document).parameters))
    : []
}

const heading = (number: number, title = 'The end of the run'): string =>
  title === `Step ${number}` ? title : `${number}. ${title}`

/** The takeaway, the map and most notes discuss the whole lesson, and so would answer its questions. */
const keepsAnswers = ({ steps }: WalkedLesson, { answers }: HandoutParts): boolean =>
  !answers && steps.some(({ state }) => questionHere(state))

interface Props {
  readonly lesson: WalkedLesson
  readonly parts: HandoutParts
  readonly maps: readonly LessonMap[]
  readonly url: string
}

export function Handout({ lesson, parts, maps, url }: Props): ReactElement {
  const { start, end } = lesson
  const isWhole = !keepsAnswers(lesson, parts)
  const steps = handoutSteps(lesson, parts.answers)
  return (
    <>
      <Header state={start} url={url} />
      {parts.notes ? <NotesBefore state={start} isWhole={isWhole} /> : null}
      {steps.map((step) => (
        <Step key={step.number} step={step} hasNotes={parts.notes} />
      ))}
      {isWhole ? <Takeaway start={start} end={end} /> : null}
      {isWhole && parts.notes ? <NotesAfter state={start} /> : null}
      {steps.some(({ answer }) => answer) ? (
        <div className="handout-answers">
          {steps.map(
            ({ number, answer }) =>
              answer && (
                <Answer key={number} number={number} state={answer} hasNotes={parts.notes} />
              ),
          )}
        </div>
      ) : null}
      {(isWhole ? maps : []).map((map) => (
        <HandoutMap key={`${map.heading} ${map.runTitle}`} map={map} />
      ))}
    </>
  )
}

function Header({ state: start, url }: At & { readonly url: string }): ReactElement {
  const { title, asks, switches: parameters = [] } = start.document ?? {}
  const changed = parameters
    .filter(({ key }) => changedKeys(start).includes(key))
    .map(({ key, label }) => `${label}: {switch:${key}}`)
  return (
    <header data-long={url.length > QR_MAX_LENGTH}>
      <div>
        <h1>{title}</h1>
        {asks === title ? null : <p>{asks}</p>}
        <Text state={start} lead="Changed parameters" text={changed.join('; ')} />
        <a href={url}>
          {url.length > LARGE_QR_MAX_LENGTH
            ? 'Open this lesson in One Machine (the link is too long to print)'
            : url}
        </a>
        {reachOf(url) === 'computer' ? <p>This link opens only on the author’s computer.</p> : null}
      </div>
      <QrCode url={url} />
    </header>
  )
}

function Step({
  step,
  hasNotes,
}: {
  readonly step: HandoutStep
  readonly hasNotes: boolean
}): ReactElement {
  const { number, state, answersStep, showsNote, endsPage } = step
  if (answersStep !== null && !questionHere(state))
    return (
      <p className="handout-gap">
        Step {number} is left out, because it could give away the answer to step {answersStep}.
      </p>
    )
  return (
    <section data-ends-page={endsPage}>
      <div>
        <h2>{heading(number, stepHere(state)?.title)}</h2>
        <Text state={state} text={stepHere(state)?.text} />
        <Question state={state} />
        {answersStep === null ? <Panel state={state} /> : null}
      </div>
      {answersStep === null ? (
        <Picture state={state} />
      ) : (
        <p className="handout-gap">
          The picture is left out, because it could give away the answer to step {answersStep}.
        </p>
      )}
      {hasNotes && showsNote ? <StepNote state={state} /> : null}
      {endsPage ? <p className="handout-turn">Answer before you turn the page.</p> : null}
    </section>
  )
}

function StepNote({ state }: At): ReactElement | null {
  const note = stepHere(state)?.note
  return note ? (
    <aside>
      <Text state={state} lead="Note" text={note} />
    </aside>
  ) : null
}

function Takeaway({ start, end }: Pick<WalkedLesson, 'start' | 'end'>): ReactElement {
  const takeaway = start.document?.takeaway
  return (
    <footer>
      <div>
        <Text state={end} lead="Takeaway" text={takeaway?.text} />
        <Text state={start} lead="In use today" text={takeaway?.today} />
        <Text state={start} lead="Not modelled" text={takeaway?.omits} />
      </div>
      {takeaway?.picture ? <Picture state={end} /> : null}
    </footer>
  )
}

function Panel({ state: { run, cursor } }: At): ReactElement | null {
  const text = run && panelText(run.trace, run.trace.prefix(cursor))
  return text ? <pre>{text}</pre> : null
}

function Picture({ state }: At): ReactElement | null {
  const runs = pictureRuns(state)
  return runs.length > 0 ? <LessonSvg runs={runs} size={PICTURE} /> : null
}

function Question({ state }: At): ReactElement | null {
  const question = questionHere(state)
  if (!question) return null
  return (
    <>
      <Text
        state={state}
        lead={isPlain(question) ? 'Question' : 'Predict'}
        text={question.question}
      />
      {runAnswer(state, question)?.choice === null ? (
        <p>Your answer: ____________ {question.unit}</p>
      ) : (
        <ol>
          {question.choices.map(({ text }) => (
            <li key={text}>{text}</li>
          ))}
        </ol>
      )}
    </>
  )
}

function Answer({
  state,
  number,
  hasNotes,
}: At & { readonly number: number; readonly hasNotes: boolean }): ReactElement | null {
  const question = questionHere(state)
  const answer = question && runAnswer(state, question)
  if (!question || !answer) return null
  const { choice, value } = answer
  const changed =
    question.because &&
    !isPlain(question) &&
    !question.run &&
    changedKeys(state).some((key) => question.overrides?.[key] === undefined)
  return (
    <section>
      <div>
        <h2>Answer to step {number}</h2>
        <Text state={state} text={question.question} />
        <p>
          <strong>
            {choice === null
              ? valueWords(value, question.unit ?? '')
              : `${choice + 1}. ${question.choices[choice]?.text}`}
          </strong>
        </p>
        {changed ? <p>That is the answer with the changed parameters. With the defaults:</p> : null}
        <Text state={state} text={question.because} />
        {question.choices.map(({ text, feedback }, i) =>
          choice === null || i === choice ? null : (
            <Text
              key={text}
              state={state}
              lead={`Not ${i + 1}`}
              text={feedback && `“${text}”: ${feedback}`}
            />
          ),
        )}
        <Panel state={state} />
      </div>
      <Picture state={state} />
      {hasNotes ? <StepNote state={state} /> : null}
    </section>
  )
}
