/** The page on which a teacher marks a class's links. */
import { type ReactElement, useEffect, useLayoutEffect } from 'react'
import { count } from '../../../analysis/wording/numbers.ts'
import type { AttemptPolicy } from '../../../many-runs/marking/attempts.ts'
import { summaryOf } from '../../../many-runs/marking/reports.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Home } from '../../site/chrome/home.tsx'
import { useApp, useAppStore } from '../../store/context.ts'
import { ListChoices } from './list-choices.tsx'
import { MarksTable } from './marks-table.tsx'
import {
  cancel,
  mark,
  openFiles,
  type Results,
  resultsOfLink,
  setLink,
  setList,
  useSession,
} from './session.ts'
import '../../drawing/controls/fields.css'
import './marking.css'

export function Marking(): ReactElement {
  const store = useAppStore()
  const markedLink = useApp((s) => s.markedLink)
  const classFiles = useApp((s) => s.classFiles)
  const results = useSession(resultsOfLink)
  // Before the first paint, which would otherwise show the previous link's marks.
  useLayoutEffect(() => {
    if (markedLink !== '') setLink(markedLink)
    return cancel
  }, [markedLink])
  // After the effect above, so that even the earliest file finds the teacher's link.
  useEffect(() => {
    if (!classFiles) return
    store.setState({ classFiles: null })
    openFiles(classFiles)
  }, [classFiles, store])
  return (
    <div className="marking">
      <header className="top">
        <Home />
        <div className="crumb">
          <h1>Mark a class</h1>
        </div>
      </header>
      <main className="wrap">
        <div className="form marking-form">
          <p>
            Each student’s solution is run again in your own challenge, whatever the student’s link
            says about the scenario or the goal. Nothing leaves this browser.
          </p>
          <Inputs />
          <Controls />
          <ListChoices />
        </div>
        {results && results.marks.length > 0 ? <MarksTable results={results} /> : null}
      </main>
    </div>
  )
}

function Inputs(): ReactElement {
  const link = useSession((s) => s.link)
  const pasted = useSession((s) => s.pasted)
  const files = useSession((s) => s.files)
  const used = files?.length === 1 ? `The file ${files[0]?.path} is` : `${files?.length} files are`
  return (
    <>
      <label className="form-field">
        <span>Your link to the challenge or exercise</span>
        <input value={link} spellCheck={false} onChange={({ target }) => setLink(target.value)} />
      </label>
      <label className="form-field">
        <span>
          Students’ names and links: paste them here, or drop your platform’s export on this page
        </span>
        <textarea
          rows={4}
          wrap="off"
          spellCheck={false}
          value={files ? '' : pasted}
          placeholder={files ? `${used} used.` : 'Ada Lovelace, https://example.org/#s=…'}
          onChange={({ target }) => setList({ pasted: target.value, files: null })}
        />
      </label>
    </>
  )
}

function statusOf({ marks, rows }: Results, policy: AttemptPolicy): string {
  const solved = summaryOf(marks, policy)
  return marks.length < rows
    ? `Marking was stopped after ${marks.length} of ${count(rows, 'row')}. ${solved}`
    : solved
}

function Chooser({ isFolder = false }: { readonly isFolder?: boolean }): ReactElement {
  const store = useAppStore()
  return (
    <label className="btn line open-file">
      {isFolder ? 'Open a folder' : 'Open files'}
      <input
        type="file"
        className="aside"
        multiple
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          if (target.files?.length) store.setState({ classFiles: [...target.files] })
          target.value = ''
        }}
      />
    </label>
  )
}

function Controls(): ReactElement {
  const { progress, problem, attempt } = useSession()
  const results = useSession(resultsOfLink)
  return (
    <>
      <div className="form-row">
        <Button look={progress ? 'line' : 'solid'} onClick={progress ? cancel : mark}>
          {progress ? 'Cancel' : 'Mark'}
        </Button>
        <Chooser />
        <Chooser isFolder />
        {progress ? (
          <progress aria-label="Rows marked" value={progress.done} max={progress.all || 1} />
        ) : null}
        <p role="status">
          {progress
            ? `Marking ${count(progress.all, 'row')}…`
            : results && statusOf(results, attempt)}
        </p>
      </div>
      {problem ? <p role="alert">{problem}</p> : null}
    </>
  )
}
