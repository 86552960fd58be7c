/** A sandbox's questions, or the one whose answer is being shown. */
import type { PropsWithChildren, ReactElement } from 'react'
import { useShallow } from 'zustand/react/shallow'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import type { AppState } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { sandboxAnswerHere } from '../../store/modes/mode.ts'
import {
  answerValuesSentence,
  columnQuestions,
  type Question,
  returnToSession,
  sessionBeforeAnswer,
  showAnswer,
} from '../../store/modes/sandbox-answer.ts'
import { whenReady } from '../../store/runs/when-ready.ts'

/** It stands above the column's text, so that the session cannot scroll it away. */
export function Answer(): ReactElement | null {
  const undo = useApp((s) => s.undo)
  const answered = useApp((s) => sandboxAnswerHere(s)?.question)
  const values = useApp((s) => sandboxAnswerHere(s) && answerValuesSentence(s))
  if (!answered) return null
  return (
    <section className="sandbox-answer" aria-label="Answer">
      <p>{answered.question}</p>
      <p>
        {answered.answer} {values}{' '}
        <Button className="text-button" onClick={movingFocus(undo)}>
          Back to the Sandbox
        </Button>
      </p>
    </section>
  )
}

export function QuestionList({
  select,
}: {
  readonly select: (state: AppState) => Question[]
}): ReactElement[] {
  const store = useAppStore()
  return useApp(useShallow(select)).map((each) =>
    typeof each === 'string' ? (
      <p key={each}>{each}</p>
    ) : (
      <p key={each.question}>
        {each.question}{' '}
        <Button
          className="text-button"
          aria-description={each.question}
          onClick={movingFocus(() => whenReady(store, () => showAnswer(store, each)))}
        >
          Show an answer
        </Button>
      </p>
    ),
  )
}

/** The way back from an answer stays although the questions `areHidden`. */
export function Questions({
  areHidden = false,
  children,
}: PropsWithChildren<{ areHidden?: boolean }>): ReactElement | null {
  const store = useAppStore()
  const own = useApp(sessionBeforeAnswer)
  if (useApp(sandboxAnswerHere) || (areHidden && !own)) return null
  return (
    <div className="sandbox-questions">
      {areHidden ? null : <QuestionList select={columnQuestions} />}
      {own ? (
        <p>
          <Button className="text-button" onClick={movingFocus(() => returnToSession(store))}>
            Back to the Sandbox
          </Button>
        </p>
      ) : null}
      {children}
    </div>
  )
}
