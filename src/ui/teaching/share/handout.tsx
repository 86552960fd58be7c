/** A lesson on paper: each step with its picture and question, and optionally the answers, the notes and the map. */

import type { PropsWithChildren, ReactElement } from 'react'
import { panelText } from '../../../scenario/registry/handout.ts'
import type { StudentsAddress } from '../../../sharing/links/students-link.ts'
import { Paragraphs } from '../../drawing/controls/paragraphs.tsx'
import { drawsRules } from '../../drawing/picture/draws-rules.ts'
import { legibleSize } from '../../drawing/picture/legible-height.ts'
import { LessonSvg } from '../../drawing/picture/lesson-svg.tsx'
import { plainWords } from '../../drawing/picture/words/words.ts'
import { withCauses } from '../../store/pictures/experiment-focus.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { isRound } from '../../store/scenario.ts'
import { allFeedback, joinTexts, pageText } from '../../store/story/page-text.ts'
import { questionHere } from '../../store/story/questions.ts'
import { withCharts } from '../../views/timeline/page-charts.ts'
import { reachOf } from './addresses.ts'
import { figureSvg } from './figure/figure-svg.tsx'
import { HandoutMap } from './handout-map.tsx'
import { NotesAfter, NotesBefore } from './handout-notes.tsx'
import { RemainingRules } from './handout-rules.tsx'
import { type HandoutStep, handoutSteps, keepsAnswers, omitsTakeaway } from './handout-steps.ts'
import { type At, Text } from './handout-text.tsx'
import type { LessonMap } from './lesson-maps.ts'
import { LARGE_QR_MAX_LENGTH, QR_MAX_LENGTH, QrCode } from './qr-code.tsx'
import { shownValues, showsTakeaway, type WalkedLesson } from './walk-lesson.ts'
import './handout.css'

const PICTURE = { width: 840, height: 600 }
/** At this width a stage's figure, such as Raft's logs, stands below it and is large enough to answer from. */
const NARROW_PICTURE = { width: 470, height: 400 }

/** Nobody would type a longer link from paper. The QR code, or the link in a PDF, opens it. */
const TYPED_LINK_MAX = 160

const linkInWords = ({ length }: string): string =>
  `Open this in One Machine${length > LARGE_QR_MAX_LENGTH ? ' (the link is too long to print)' : ''}`

export interface HandoutParts {
  readonly answers: boolean
  readonly notes: boolean
  readonly map: boolean
}

const heading = (number: number, title: string): string =>
  title === `Step ${number}` ? title : `${number}. ${title || 'The end of the run'}`

interface Props {
  readonly lesson: WalkedLesson
  readonly parts: HandoutParts
  readonly maps: readonly LessonMap[]
  readonly url: StudentsAddress
}

export function Handout({ lesson, parts, maps, url }: Props): ReactElement {
  const { start, end, continues, isContinued } = lesson
  const isWhole = !keepsAnswers(lesson, parts.answers)
  const hasEnding = isWhole && !isContinued
  const steps = handoutSteps(lesson, parts.answers)
  return (
    <>
      {continues ? null : <LessonHeader lesson={lesson} url={url} />}
      {parts.notes && !continues ? <NotesBefore state={start} isWhole={isWhole} /> : null}
      {steps.map((step) => (
        <Step key={step.number} step={step} hasNotes={parts.notes} />
      ))}
      {hasEnding ? <RemainingRules steps={lesson.allSteps ?? lesson.steps} /> : null}
      {showsTakeaway(lesson) && !isRound(end) ? (
        <Takeaway state={end} isOmitted={omitsTakeaway(lesson, parts.answers)} />
      ) : null}
      {hasEnding && parts.notes ? <NotesAfter state={start} /> : null}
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
        <HandoutMap key={`${map.heading} ${map.runTitle}`} map={map} values={shownValues(lesson)} />
      ))}
    </>
  )
}

function LessonHeader({ lesson, url }: Pick<Props, 'lesson' | 'url'>): ReactElement {
  const { start } = lesson
  const { title = '', asks } = start.document ?? {}
  return (
    <Header title={title} url={url}>
      {asks === title ? null : <p>{asks}</p>}
      <Text state={start} lead="Changed parameters" text={shownValues(lesson)} />
    </Header>
  )
}

export function Header({
  title,
  url,
  children,
}: PropsWithChildren<{ readonly title: string; readonly url: StudentsAddress }>): ReactElement {
  return (
    <header data-long={url.length > QR_MAX_LENGTH}>
      <div>
        <h1>{title}</h1>
        {children}
        <a href={url}>{url.length > TYPED_LINK_MAX ? linkInWords(url) : url}</a>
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
  const { number, state, answersStep, isAfterLast, showsNote, endsPage, figure } = step
  const question = answersStep === 'elsewhere' ? 'an earlier question' : `step ${answersStep}`
  if (answersStep !== null && !questionHere(state))
    return (
      <p className="handout-gap">
        {isAfterLast
          ? `Step ${number} is left out, because the steps after the last question often draw on its answer.`
          : `Step ${number} is left out, because it could give away the answer to ${question}.`}
      </p>
    )
  return (
    <section data-ends-page={endsPage}>
      <div>
        <h2>{heading(number, pageText(state).title)}</h2>
        <Notices state={state} />
        <Paragraphs text={pageText(state).caption} />
        <Question state={state} />
        {answersStep === null ? <Panel state={state} /> : null}
      </div>
      {figure ? (
        figureSvg(figure, 'self-styled')
      ) : answersStep === null ? (
        <Picture state={state} />
      ) : (
        <p className="handout-gap">
          The picture is left out, because it could give away the answer to {question}.
        </p>
      )}
      {hasNotes && showsNote ? <StepNote state={state} /> : null}
      {endsPage ? <p className="handout-turn">Answer before you turn the page.</p> : null}
    </section>
  )
}

function Notices({ state }: At): ReactElement | null {
  const text = joinTexts(...pageText(state).notices)
  return text ? (
    <div className="handout-notices">
      <Paragraphs text={text} />
    </div>
  ) : null
}

function StepNote({ state }: At): ReactElement | null {
  const { note } = pageText(state)
  return note ? (
    <aside>
      <Paragraphs text={`**Note.** ${note}`} />
    </aside>
  ) : null
}

function Takeaway({ state, isOmitted }: At & { readonly isOmitted: boolean }): ReactElement | null {
  if (isOmitted)
    return (
      <p className="handout-gap">The takeaway is left out, because it could give away an answer.</p>
    )
  const takeaway = state.document?.takeaway
  const { title, caption } = pageText(state)
  return takeaway ? (
    <footer>
      <div>
        <h2>{takeaway.title ? `Takeaway: ${title}` : title}</h2>
        <Notices state={state} />
        <Paragraphs text={caption} />
        <Text state={state} lead="Not modelled" text={takeaway.omits} />
      </div>
      {takeaway.picture ? <Picture state={state} /> : null}
    </footer>
  ) : null
}

function Panel({ state: { run, cursor } }: At): ReactElement | null {
  const text = run && panelText(run.trace, run.trace.prefix(cursor))
  return text ? <pre>{text}</pre> : null
}

export function Picture({ state }: At): ReactElement | null {
  const runs = withCauses(state, pictureRuns(state))
  if (runs.length === 0) return null
  const isNarrow = isRound(state) && runs[0]?.model.stage?.figure !== undefined
  const size = isNarrow ? legibleSize(runs, NARROW_PICTURE) : PICTURE
  const picture = <LessonSvg runs={withCharts(state, runs)} size={size} describe={plainWords} />
  return drawsRules(runs) ? <div className="handout-rules">{picture}</div> : picture
}

function Question({ state }: At): ReactElement | null {
  const { question } = pageText(state)
  if (!question) return null
  return (
    <>
      <Paragraphs text={`**${question.lead}.** ${question.text}`} />
      {question.choices.length === 0 ? (
        <p>Your answer: ____________ {questionHere(state)?.unit}</p>
      ) : (
        <ol>
          {question.choices.map((text) => (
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
  const { question } = pageText(state)
  if (!question) return null
  return (
    <section>
      <div>
        <h2>
          Answer to {isRound(state) ? 'question' : 'step'} {number}
        </h2>
        <Notices state={state} />
        <Paragraphs text={question.text} />
        <p>
          <strong>{question.answer}</strong>
        </p>
        <Paragraphs
          text={joinTexts(question.reasonNotice, question.reason, allFeedback(question))}
        />
        <Panel state={state} />
      </div>
      <Picture state={state} />
      {hasNotes ? <StepNote state={state} /> : null}
    </section>
  )
}
