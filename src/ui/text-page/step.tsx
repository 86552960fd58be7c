/** A step of a page of text, with its answer folded under its question. */
import type { ReactElement } from 'react'
import { Paragraphs } from '../controls/paragraphs.tsx'
import { type At, Text } from '../share/handout-text.tsx'
import type { WalkedLesson } from '../share/walk-lesson.ts'
import { allFeedback, pageText } from '../store/story/page-text.ts'
import { stepHere } from '../store/story/steps.ts'
import { Figure } from './figure.tsx'
import type { Illustration } from './illustrations.ts'
import { RuleList } from './rule-list.tsx'

interface Props extends Pick<WalkedLesson, 'steps'> {
  readonly step: Illustration
  readonly answer: Illustration | undefined
}

/** The caption lacks the step's `try`, which is about the live page. */
export function Step({ step, answer, steps }: Props): ReactElement {
  const { state } = step
  return (
    <>
      <Text state={state} text={stepHere(state)?.text} />
      <Figure {...step} />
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
        <p>
          <b>{question.answer.replace(/^(\d+)\. /, 'Choice $1: ')}</b>
        </p>
        <Paragraphs text={question.reason} />
        <Figure {...answer} />
        <Paragraphs text={allFeedback(question)} />
        <Note state={answer.state} />
      </details>
    </div>
  )
}
