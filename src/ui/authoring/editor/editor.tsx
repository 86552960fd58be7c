/** The screen for writing a new scenario. */
import { type ReactElement, useCallback, useEffect, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { TEMPLATES } from '../../../scenario/registry/templates.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { Home } from '../../site/chrome/home.tsx'
import type { Notice } from '../../store/app-state.ts'
import { useAppStore } from '../../store/context.ts'
import { ownOpening } from '../../store/own-opening.ts'
import { loadDraft } from './check.ts'
import { type CodeHandle, CodePane } from './code-pane.tsx'
import { OpenFile, StorageAlert, saveCurrentDraft, useFileShortcuts } from './draft-files.tsx'
import { branchDraft, type Draft, editDraft, resumeDraft, startDraft, useDrafts } from './drafts.ts'
import { DraftsDialog } from './drafts-dialog.tsx'
import { ManualLinks } from './manual-links.tsx'
import { NewDialog } from './new-dialog.tsx'
import { Preview } from './preview.tsx'
import type { Problem } from './problem.ts'
import { ProblemList } from './problem-list.tsx'
import { ScriptCheck } from './script-check.tsx'
import { followDraft, useChecked } from './session.ts'
import './editor.css'

const PANES = { text: 'Text', preview: 'Preview' } as const

function ensureDraft(): void {
  const [first] = TEMPLATES
  if (!resumeDraft() && first) startDraft(first.title, first.text)
}

export function Editor(): ReactElement {
  const store = useAppStore()
  const code = useRef<CodeHandle>(null)
  const refusal = useRef<Notice>(null)
  const [dialog, setDialog] = useState<'new' | 'drafts' | null>(null)
  // A narrow window shows one pane at a time.
  const [pane, setPane] = useState<keyof typeof PANES>('text')
  const name = useDrafts((s) => s.current?.name)
  const needsDraft = name === undefined && dialog === null
  useEffect(ensureDraft, [])
  useEffect(() => (needsDraft ? ensureDraft() : undefined), [needsDraft])
  useEffect(followDraft, [])
  useFileShortcuts(saveCurrentDraft)

  const edit = useCallback(
    (change: Partial<Pick<Draft, 'name' | 'text'>>): void => {
      const { notice, notify } = store.getState()
      if (notice && notice === refusal.current) notify(null)
      const copy = editDraft(change)
      if (copy)
        notify({
          sentence: `Another tab changed this draft, so your text continues as “${copy.name}”. Both are under Drafts.`,
        })
    },
    [store],
  )
  const editText = useCallback(
    (text: string, isReplaced: boolean): void => {
      if (isReplaced) branchDraft(text)
      edit({ text })
    },
    [edit],
  )
  const goTo = ({ from }: Problem): void => {
    flushSync(() => setPane('text'))
    code.current?.goTo(from)
  }
  const openAsLesson = (): void => {
    const text = useDrafts.getState().current?.text ?? ''
    const checked = useChecked.getState()
    const problem = checked.problems.find(({ severity }) => severity === 'error')
    const verdict =
      problem && checked.text === text ? ({ ok: false, problem } as const) : loadDraft(text)
    if (!verdict.ok) {
      refusal.current = { sentence: `Correct the error in line ${verdict.problem.line} first.` }
      store.getState().notify(refusal.current)
      return goTo(verdict.problem)
    }
    store.getState().openRun(ownOpening(verdict.document))
  }

  return (
    <main className="editor" data-pane={pane}>
      <header className="top editor-top">
        <Home />
        <h1>Editor</h1>
        <input
          className="draft-name"
          aria-label="Draft name"
          maxLength={120}
          value={name ?? ''}
          onChange={(event) => edit({ name: event.target.value })}
        />
        <div className="editor-actions">
          <Button look="line" onClick={() => setDialog('new')}>
            New
          </Button>
          <Button look="line" onClick={() => setDialog('drafts')}>
            Drafts
          </Button>
          <OpenFile />
          <Button look="line" onClick={saveCurrentDraft}>
            Save as file
          </Button>
        </div>
        <div className="view-switch" role="group" aria-label="Pane">
          {(['text', 'preview'] as const).map((each) => (
            <Button
              key={each}
              look={each === pane ? 'solid' : 'line'}
              aria-pressed={each === pane}
              onClick={() => setPane(each)}
            >
              {PANES[each]}
            </Button>
          ))}
        </div>
        <Button look="solid" onClick={openAsLesson}>
          Open as a lesson
        </Button>
      </header>
      <StorageAlert />
      <div className="editor-text">
        <CodePane ref={code} onChange={editText} />
        <ProblemList onPick={goTo} />
        <ScriptCheck />
        <ManualLinks />
      </div>
      <Preview />
      {dialog === 'new' ? <NewDialog onClose={() => setDialog(null)} /> : null}
      {dialog === 'drafts' ? <DraftsDialog onClose={() => setDialog(null)} /> : null}
    </main>
  )
}
