/** The side column of a scenario that is edited as text. */
import { type ReactElement, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import type { TextProblem } from '../../../scenario/text/parsed-text.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { HeldMessages } from '../../experimenting/sandbox/pending-actions.tsx'
import { RedoButton } from '../../experimenting/sandbox/sandbox-buttons.tsx'
import { Overload, Violations } from '../../experimenting/sandbox/warnings.tsx'
import { AnnounceText } from '../../lesson/story/announce.tsx'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { comparedByText } from '../../store/changes/before.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { ScenarioChooser } from '../own-scenario/gallery-parts.tsx'
import { Keeping, ReplayButton } from '../own-scenario/replay-parts.tsx'
import { hasRun } from '../own-scenario/scenario-text.ts'
import { followerOf } from './follower.ts'
import { LineGuide } from './line-guide.tsx'
import {
  type Fate,
  fatesByLine,
  fatesHere,
  type LineNote,
  noteOfRemark,
  outcomesOf,
} from './line-notes.ts'
import { canUndoEdit, undoEdit } from './text-binding.ts'
import { type EditorHandle, TextEditor } from './text-editor.tsx'
import './text-column.css'

const NO_PROBLEMS: readonly TextProblem[] = []

function useProblems(text: string | undefined): readonly TextProblem[] {
  const { verdict } = followerOf(useAppStore())
  return useStore(verdict, (last) => (last.text === text ? last.problems : NO_PROBLEMS))
}

/** The line that is being typed is not called wrong yet. */
const noteOfProblem = ({ line }: TextProblem, caret: number): LineNote =>
  line === caret
    ? { line, outcomes: [{ state: 'plain', words: 'not run yet' }] }
    : { line, outcomes: [{ state: 'wrong', words: '✕ error' }], isWrong: true }

function Reasons({ fates }: { readonly fates: readonly Fate[] }): ReactElement {
  const lists = fates.map(({ note, reasons }) => [...(note ? [note] : []), ...reasons()].join(' '))
  const differ = lists.some((each) => each !== lists[0])
  const results = outcomesOf(fates, false).map(({ words }) => words)
  const shown = differ
    ? lists.flatMap((each, i) => (each ? `**Run ${i + 1}:** ${each}` : []))
    : lists.slice(0, 1).filter(Boolean)
  return (
    <>
      {shown.map((each) => (
        <p key={each}>
          <Bold text={each} />
        </p>
      ))}
      <AnnounceText text={withoutMarks([...results, ...shown].join('. '))} />
    </>
  )
}

/** A verdict on the last run would read as one on a text that cannot run. */
function Verdicts(): ReactElement {
  const { verdict } = followerOf(useAppStore())
  const wasRefused = useStore(verdict, ({ problems }) => problems.length > 0)
  const own = useApp((s) => s.ownScenario)
  const isCompared = useApp((s) => s.other !== null)
  if (wasRefused && own && !hasRun(own)) return <p>The picture shows the last text that ran.</p>
  return isCompared ? <InvariantList failedOnly /> : <Violations />
}

function Options(props: {
  readonly hasInstants: boolean
  readonly onChange: (isOn: boolean) => void
}): ReactElement {
  const store = useAppStore()
  // A key can put the run of the `compare` line away.
  const hidesRun = useApp((s) => !!comparedByText(s) && s.comparison === null)
  return (
    <div className="text-options">
      <label>
        <input
          type="checkbox"
          checked={props.hasInstants}
          onChange={() => props.onChange(!props.hasInstants)}
        />
        Show each line’s time
      </label>
      {hidesRun ? (
        <Button className="text-button" onClick={movingFocus(() => store.getState().compare())}>
          Compare
        </Button>
      ) : null}
      <Button
        className="text-button"
        onClick={movingFocus(() => store.setState({ editsText: false }))}
      >
        Show the list
      </Button>
    </div>
  )
}

function Buttons(): ReactElement {
  const store = useAppStore()
  const [isChoosing, setChoosing] = useState(false)
  return (
    <div className="pane-buttons sandbox-buttons text-buttons">
      <Button look="line" aria-disabled={!useApp(canUndoEdit)} onClick={() => undoEdit(store)}>
        Undo
      </Button>
      <RedoButton />
      <Button look="line" onClick={() => setChoosing(true)}>
        Examples
      </Button>
      <Button look="line" onClick={() => store.getState().setPane('parameters')}>
        Parameters
      </Button>
      <ReplayButton />
      {isChoosing ? <ScenarioChooser onClose={() => setChoosing(false)} /> : null}
    </div>
  )
}

export function TextColumn(): ReactElement {
  const text = useApp((s) => s.ownScenario?.text)
  const [fates, problems] = [useApp(fatesHere), useProblems(text)]
  const [caret, setCaret] = useState(1)
  const [hasInstants, setHasInstants] = useState(false)
  const editor = useRef<EditorHandle>(null)
  const byLine = useMemo(() => fates && fatesByLine(fates, text ?? ''), [fates, text])
  const remarks = useMemo(() => fates?.remarksOn(text ?? '') ?? [], [fates, text])
  const notes = useMemo(() => {
    if (!byLine) return null
    const results = [...byLine]
      .filter(([line]) => !problems.some((each) => each.line === line))
      .map(([line, its]): LineNote => ({ line, outcomes: outcomesOf(its, hasInstants) }))
    return [
      ...results,
      ...remarks.map(noteOfRemark),
      ...problems.map((each) => noteOfProblem(each, caret)),
    ]
  }, [byLine, remarks, problems, hasInstants, caret])
  const problem = problems.find(({ line }) => line === caret) ?? problems[0]
  const atCaret = problem?.line === caret ? undefined : byLine?.get(caret)
  const remark = remarks.flatMap(({ line, sentence }) => (line === caret ? sentence : [])).join(' ')
  return (
    <>
      <header className="text-header">
        <h2>Type a line, or click a machine or an arrow.</h2>
        {useApp((s) => s.awaitsText) ? <span aria-hidden="true">Simulating…</span> : null}
      </header>
      {text === undefined ? (
        <p className="scenario-text" role="status">
          Writing the text…
        </p>
      ) : (
        <TextEditor ref={editor} notes={notes} onCaret={setCaret} />
      )}
      <Options hasInstants={hasInstants} onChange={setHasInstants} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls */}
      <section className="sandbox-text line-note" aria-label="About the lines" tabIndex={0}>
        {problem ? (
          <button
            type="button"
            className="line-problem"
            onClick={() => editor.current?.goTo(problem.line)}
          >
            {problem.sentence}
            <AnnounceText text={problem.sentence} />
          </button>
        ) : null}
        {remark ? (
          <p>
            {remark}
            <AnnounceText text={remark} />
          </p>
        ) : null}
        {atCaret ? <Reasons fates={atCaret} /> : null}
        <Verdicts />
        <Overload />
        <HeldMessages />
        <LineGuide onAdd={(words) => editor.current?.addLine(words)} />
        <Keeping />
      </section>
      <Buttons />
    </>
  )
}
