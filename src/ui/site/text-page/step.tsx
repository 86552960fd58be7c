/** A step of a page of text, with its answer folded under its question. */
import type { PropsWithChildren, ReactElement } from 'react'
import { Paragraphs } from '../../drawing/controls/paragraphs.tsx'
import { allFeedback, filledHere, pageText } from '../../store/story/page-text.ts'
import { stepHere } from '../../store/story/steps.ts'
import type { At } from '../../teaching/share/handout-text.tsx'
import type { WalkedLesson } from '../../teaching/share/walk-lesson.ts'
import { Caption } from './caption.tsx'
import { Figure } from './figure.tsx'
import type { Illustration } from './illustrations.ts'
import { RuleList } from './rule-list.tsx'

interface Props extends Pick<WalkedLesson, 'steps'>, PropsWithChildren {
  readonly step: Illustration
  readonly answer: Illustration | undefined
}

/** The caption lacks the step's `try`, which is about the live page. The children follow it. */
export function Step({ step, answer, steps, children }: Props): ReactElement {
  const { state } = step
  return (
    <>
      <div className="illustrated">
        <Caption state={state} text={filledHere(state, stepHere(state)?.text)} />
        {children}
        <Figure {...step} />
      </div>
      <RuleList state={state} steps={steps} />
      {answer ? <Question {...answer} /> : <Note state={state} />}
    </>
  )
}

const Note = ({ state }: At): ReactElement => <Paragraphs text={pageText(state).note} />

function Question(answer: Illustration): ReactElement | null {
  const { question } = pageText(answer.state)
  if (!question) return null
  return (
    <div className="question">
      <Paragraphs text={`**Question.** ${question.text}`} />
      <ol>
        {question.choices.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ol>
      <details id={answer.anchor}>
        <summary>The answer</summary>
        <div className="illustrated" id={answer.landing}>
          <p>
            <b>{question.answer.replace(/^(\d+)\. /, 'Choice $1: ')}</b>
          </p>
          <Caption state={answer.state} text={question.reason} />
          <Figure {...answer} />
        </div>
        <Paragraphs text={allFeedback(question)} />
        <Note state={answer.state} />
      </details>
    </div>
  )
}
