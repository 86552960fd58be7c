/** The notes on a whole lesson, on paper: those to read before its steps, and those to read after them. */

import { Fragment, type ReactElement } from 'react'
import { Bold } from '../../drawing/controls/bold.tsx'
import { ReadingList } from '../../lesson/story/reading-list.tsx'
import { type At, Text } from './handout-text.tsx'

/** The problem's description often outlines its solution, so it is only in a handout that `isWhole`. */
export function NotesBefore({
  state,
  isWhole,
}: At & { readonly isWhole: boolean }): ReactElement | null {
  const { problem, prerequisites } = state.document?.notes ?? {}
  return (isWhole && problem) || prerequisites ? (
    <div className="handout-notes">
      {isWhole ? <Text state={state} lead="The problem" text={problem} /> : null}
      <Text state={state} lead="What to know first" text={prerequisites} />
    </div>
  ) : null
}

export function NotesAfter({ state }: At): ReactElement | null {
  const { notes, takeaway } = state.document ?? {}
  const { assumptions, history, questions, readings } = notes ?? {}
  return assumptions || history || questions || readings?.length || takeaway?.sources ? (
    <div className="handout-notes">
      <Text state={state} lead="Assumptions" text={assumptions} />
      <Text state={state} lead="History" text={history} />
      {questions ? <h2>Questions that students ask</h2> : null}
      {questions?.map(({ question, answer }) => (
        <Fragment key={question}>
          <h3>
            <Bold text={question} />
          </h3>
          <Text state={state} text={answer} />
        </Fragment>
      ))}
      {readings?.length ? <h2>Further reading</h2> : null}
      {readings?.length ? <ReadingList readings={readings} /> : null}
      {takeaway?.sources ? <h2>The model</h2> : null}
      <Text state={state} lead="Sources" text={takeaway?.sources} />
    </div>
  ) : null
}
