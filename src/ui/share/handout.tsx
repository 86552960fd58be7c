/** A lesson on paper: each step with its picture and question, the takeaway, and optionally the answers. */

import type { ReactElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { valueWords } from '../../analysis/numbers.ts'
import { filled } from '../../analysis/placeholders.ts'
import { changedParameters } from '../../document/parameters.ts'
import { isPlain } from '../../document/pictures.ts'
import { panelText } from '../../registry/handout.ts'
import { directionOf } from '../../trace/text-direction.ts'
import { Bold } from '../controls/bold.tsx'
import { LessonSvg } from '../picture/lesson-svg.tsx'
import type { AppState } from '../store/app-state.ts'
import { linkOf } from '../store/links/link.ts'
import { figuresHere, pictureRuns } from '../store/pictures/step-focus.ts'
import { loadPlots } from '../store/pictures/sweep-plots.ts'
import { questionHere, runAnswer } from '../store/story/questions.ts'
import { mainInputs } from '../store/story/step-runs.ts'
import { stepHere } from '../store/story/steps.ts'
import { figuresOfRun } from '../story/prose.tsx'
import { reachOf } from './addresses.ts'
import { LARGE_QR_MAX_LENGTH, QR_MAX_LENGTH, QrCode } from './qr-code.tsx'
import { type WalkedLesson, walkLesson } from './walk-lesson.ts'
import './handout.css'

const PICTURE = { width: 840, height: 600 }

/** The handout replaces the page in print until `signal` fires; some browsers print after print() returns. */
export async function printHandout(
  state: AppState,
  { page, answers }: { readonly page: string; readonly answers: boolean },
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
  const lesson = await walkLesson(opening, answers, signal)
  const shown = [
    lesson.end,
    ...lesson.steps.flatMap(({ state, answer }) => [state, answer ?? state]),
  ]
  await loadPlots(state.document, shown.flatMap(figuresHere))
  signal.throwIfAborted()
  const holder = document.body.appendChild(document.createElement('article'))
  holder.className = 'handout'
  holder.dataset.theme = 'light'
  const root = createRoot(holder)
  signal.addEventListener('abort', () => {
    holder.remove()
    queueMicrotask(() => root.unmount())
  })
  flushSync(() => root.render(<Handout {...lesson} url={page + linkOf(lesson.start)} />))
  print()
}

interface At {
  readonly state: AppState
}

function changedKeys(state: AppState): string[] {
  const { document } = state
  return document
    ? Object.keys(changedParameters(document, mainInputs(state, document).parameters))
    : []
}

const heading = (number: number, title = 'The end of the run'): string =>
  title === `Step ${number}` ? title : `${number}. ${title}`

function Handout({
  start,
  steps,
  end,
  url,
}: WalkedLesson & { readonly url: string }): ReactElement {
  const { title, asks, takeaway, switches: parameters = [] } = start.document ?? {}
  const changed = parameters
    .filter(({ key }) => changedKeys(start).includes(key))
    .map(({ key, label }) => `${label}: {switch:${key}}`)
  return (
    <>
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
          {reachOf(url) === 'computer' ? (
            <p>This link opens only on the author’s computer.</p>
          ) : null}
        </div>
        <QrCode url={url} />
      </header>
      {steps.map(({ number, state }) => (
        <section key={number}>
          <div>
            <h2>{heading(number, stepHere(state)?.title)}</h2>
            <Text state={state} text={stepHere(state)?.text} />
            <Question state={state} />
            <Panel state={state} />
          </div>
          <Picture state={state} />
        </section>
      ))}
      <footer>
        <Text state={end} lead="Takeaway" text={takeaway?.text} />
        {takeaway?.picture ? <Picture state={end} /> : null}
        <Text state={start} lead="In use today" text={takeaway?.today} />
        <Text state={start} lead="Not modelled" text={takeaway?.omits} />
      </footer>
      {steps.map(
        ({ number, answer }) => answer && <Answer key={number} number={number} state={answer} />,
      )}
    </>
  )
}

function Text({
  state,
  lead,
  text,
}: At & { readonly lead?: string; readonly text: string | undefined }): ReactElement[] {
  const { document } = state
  if (!document || !text) return []
  const values = figuresOfRun({ ...state, document })
  return (lead ? `**${lead}.** ${text}` : text).split(/\n\s*\n/).map((paragraph) => (
    <p key={paragraph} dir={directionOf(paragraph)}>
      <Bold text={filled(paragraph, values)} />
    </p>
  ))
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

function Answer({ state, number }: At & { readonly number: number }): ReactElement | null {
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
        <Panel state={state} />
      </div>
      <Picture state={state} />
    </section>
  )
}
