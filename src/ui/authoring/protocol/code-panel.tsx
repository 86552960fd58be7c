/** The side of the protocol screen: the code, and under it Check and the run in words. */

import {
  type KeyboardEvent,
  type ReactElement,
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { sentMessage } from '../../../analysis/protocol/code-trace.ts'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import { moment } from '../../../analysis/wording/numbers.ts'
import type { Counterexample } from '../../../many-runs/search/results/check.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { MenuButton } from '../../experimenting/act/menu-button.tsx'
import { OperationBar } from '../../experimenting/act/operations.tsx'
import { OperationsPanel } from '../../experimenting/sandbox/operations-panel.tsx'
import { OtherPane } from '../../lesson/story/other-pane.tsx'
import { MapPane } from '../../lesson/story/panels.tsx'
import { PlaceSwitch } from '../../lesson/story/place-switch.tsx'
import { SuggestionList } from '../../lesson/story/suggestions.tsx'
import { useIdleRequests } from '../../site/loading/idle-requests.ts'
import { IS_FULL_SITE } from '../../site/loading/offline.ts'
import { isExplaining } from '../../store/changes/experiment.ts'
import { isMapping } from '../../store/changes/what-if.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { closeAccount } from '../../store/modes/account.ts'
import { runOf } from '../../store/pictures/selected-run.ts'
import { isReady } from '../../store/runs/when-ready.ts'
import { maySearch, whyCodeIsFixed } from '../../store/scenario.ts'
import { OpenFile, StorageAlert, saveFile, useFileShortcuts } from '../editor/draft-files.tsx'
import { useDrafts } from '../editor/drafts.ts'
import { DraftsDialog } from '../editor/drafts-dialog.tsx'
import { NewDialog } from '../editor/new-dialog.tsx'
import { CaseStudyPane } from './case-study-pane.tsx'
import { CheckBar, LinesNeverRun } from './check-bar.tsx'
import { CodeEditor, type CodeHandle } from './code-editor.tsx'
import { ExerciseDialog } from './exercise-dialog.tsx'
import { ExercisePane } from './exercise-pane.tsx'
import { NearbyNote } from './nearby-note.tsx'
import { AuthorsError, FaultsOfMap, RunStory, Verdict } from './run-story.tsx'
import { RunWarnings } from './run-warnings.tsx'
import { closeCode, loadCode, openCode, protocolOfCode, replaceCode, useCode } from './session.ts'
import { useShownRun } from './shown-run.ts'
import { startCheck, useCheck } from './use-check.ts'
import '../editor/editor.css'
import './protocol.css'

export function CodePanel(): ReactElement {
  const store = useAppStore()
  const code = useRef<CodeHandle>(null)
  const document = useApp((s) => s.document)
  const isPresented = useApp((s) => s.presenting)
  const opened = useDrafts((s) => s.opened)
  const whyFixed = useApp(whyCodeIsFixed)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another document, draft or challenge is the trigger
  useLayoutEffect(() => openCode(store), [store, document, opened, whyFixed])
  useEffect(() => closeCode, [])
  const goTo: CodeHandle['goTo'] = (place) => code.current?.goTo(place)
  const check = (): void => {
    if (!maySearch(store.getState())) return
    if (loadCode(store)) startCheck(store)
    else goTo(useCode.getState().problem ?? { line: 1 })
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) check()
  }
  return (
    <section className="code-panel" aria-label="Code" onKeyDown={onKeyDown}>
      {isPresented ? null : <PlaceSwitch />}
      <Tools find={() => code.current?.find()} />
      <StorageAlert />
      {whyFixed ? <p className="draft-note">{whyFixed}</p> : <DraftNote />}
      <ExercisePane />
      <CaseStudyPane />
      <CodeEditor ref={code} />
      <Results goTo={goTo} onCheck={check} />
    </section>
  )
}

function DraftNote(): ReactElement | null {
  const store = useAppStore()
  const replaced = useCode((s) => s.replaced)
  if (replaced === null) return null
  return (
    <div className="code-tools">
      <p className="draft-note">This is your earlier draft.</p>
      <Button look="line" onClick={() => replaceCode(store, replaced)}>
        Restore the original
      </Button>
    </div>
  )
}

function Tools({ find }: Pick<CodeHandle, 'find'>): ReactElement {
  const { getState } = useAppStore()
  const [dialog, setDialog] = useState<'new' | 'drafts' | 'exercise' | null>(null)
  const isBare = useApp((s) => s.presenting || s.embed)
  const hasParameters = useApp((s) => (s.document?.switches.length ?? 0) > 0)
  const mayBecomeExercise = useApp((s) => !s.document?.exercise && maySearch(s))
  const isOpen = useApp((s) => s.pane === 'parameters')
  const save = useCallback((): void => {
    const name =
      getState()
        .document?.title.toLowerCase()
        .replace(/[^\p{L}\p{N}]+/gu, '-') ?? ''
    saveFile({ name, text: useCode.getState().text, protocol: protocolOfCode() })
  }, [getState])
  useFileShortcuts(save)
  return (
    <div className="code-tools">
      {isBare ? null : (
        <>
          <Button onClick={() => setDialog('new')}>New</Button>
          <Button onClick={() => setDialog('drafts')}>Drafts</Button>
          <OpenFile look="quiet" />
          <Button onClick={save}>Download .py</Button>
          <Button onClick={find}>Find</Button>
          {mayBecomeExercise ? (
            <Button onClick={() => setDialog('exercise')}>Set as exercise</Button>
          ) : null}
          {IS_FULL_SITE ? (
            <a className="btn" href="manual/docs/protocols.html" target="_blank" rel="noopener">
              Guide
            </a>
          ) : null}
        </>
      )}
      {hasParameters ? (
        <Button
          aria-pressed={isOpen}
          onClick={() => getState().setPane(isOpen ? 'story' : 'parameters')}
        >
          Parameters
        </Button>
      ) : null}
      {dialog === 'new' ? <NewDialog onClose={() => setDialog(null)} /> : null}
      {dialog === 'exercise' ? <ExerciseDialog onClose={() => setDialog(null)} /> : null}
      {dialog === 'drafts' ? <DraftsDialog onClose={() => setDialog(null)} /> : null}
    </div>
  )
}

function Results({
  goTo,
  onCheck,
}: Pick<CodeHandle, 'goTo'> & { readonly onCheck: () => void }): ReactElement {
  const { text, problem } = useCode()
  const run = useShownRun()
  const pane = useApp((s) => s.pane)
  const setPane = useApp((s) => s.setPane)
  const refused = useApp((s) => s.refused)
  const hasDocument = useApp((s) => s.document !== null)
  const isLoaded = useApp((s) => s.document?.protocol === text)
  const isIdle = useApp(
    (s) => isReady(s) && s.waiting.length === 0 && !isExplaining(s) && !isMapping(s),
  )
  const playing = useApp((s) => s.playing)
  const offersCheck = useApp(maySearch)
  const latest = useCheck()
  const check = isLoaded ? latest : null
  const found =
    check?.found?.inputs.interventions === run?.inputs.interventions ? check?.found : undefined
  const busy = isLoaded ? !isIdle : problem?.text !== text
  const awaitsIdleRequests = useIdleRequests(busy)
  return (
    <section
      className="story check-panel"
      aria-label="Check"
      tabIndex={-1}
      aria-busy={busy}
      data-settled={!busy && !playing && !awaitsIdleRequests && check?.status !== 'running'}
    >
      <CheckBar
        check={check}
        onCheck={offersCheck ? onCheck : null}
        coverage={<LinesNeverRun check={check} goTo={goTo} />}
      >
        {problem ? (
          <button type="button" className="code-error" onClick={() => goTo(problem)}>
            <b>Error in line {problem.line}:</b> {problem.message}
          </button>
        ) : run ? (
          <Verdict run={run} found={found} />
        ) : (
          refused
        )}
      </CheckBar>
      {problem && hasDocument ? (
        <p className="check-note">The picture shows the last version that ran.</p>
      ) : null}
      {offersCheck && isLoaded && !check && run?.summary && failureOf(run).record === NONE ? (
        <NearbyNote />
      ) : null}
      {pane === 'story' ? (
        <PlaceOfCode goTo={goTo} found={found} />
      ) : (
        <>
          <Button
            look="line"
            onClick={({ currentTarget }) => {
              currentTarget.closest<HTMLElement>('.story')?.focus({ preventScroll: true })
              setPane('story')
            }}
          >
            Back
          </Button>
          <OtherPane pane={pane} />
        </>
      )}
    </section>
  )
}

/** What the Lesson, the Sandbox or the map shows under the code. */
function PlaceOfCode({
  goTo,
  found,
}: Pick<CodeHandle, 'goTo'> & { readonly found: Counterexample | undefined }): ReactElement {
  const { problem } = useCode()
  const run = useShownRun()
  const kind = useApp((s) => s.mode.kind)
  const store = useAppStore()
  const isWatched = kind === 'watch'
  const visit = useApp((s) => s.visit)
  if (kind === 'map')
    return (
      <MapPane>
        <FaultsOfMap />
      </MapPane>
    )
  if (kind === 'operations')
    return (
      <>
        <SelectedMessage goTo={goTo} />
        {run?.summary?.error ? <AuthorsError error={run.summary.error} goTo={goTo} /> : null}
        {run ? <RunWarnings run={run} /> : null}
        <OperationsPanel />
      </>
    )
  return (
    <>
      {kind === 'account' ? null : <OperationBar />}
      <SuggestionList />
      <SelectedMessage goTo={goTo} />
      {run && !problem ? <RunStory run={run} found={found} goTo={goTo} /> : null}
      {run ? <RunWarnings run={run} /> : null}
      {isWatched ? (
        <Button look="line" onClick={movingFocus(() => visit('map'))}>
          Back to the map
        </Button>
      ) : null}
      {kind === 'account' ? (
        <Button look="line" onClick={movingFocus(() => closeAccount(store))}>
          Back to the Sandbox
        </Button>
      ) : null}
    </>
  )
}

function SelectedMessage({ goTo }: Pick<CodeHandle, 'goTo'>): ReactElement | null {
  const store = useAppStore()
  const { select, setPane } = store.getState()
  // After a move, the code shows the current handler again.
  useEffect(
    () =>
      store.subscribe((now, before) => {
        if (now.cursor !== before.cursor && now.selection && now.selection === before.selection)
          select(null)
      }),
    [store, select],
  )
  const selection = useApp((s) => s.selection)
  const trace = useApp((s) => runOf(s, s.selection)?.trace)
  const message = selection && trace && sentMessage(trace, trace.find(selection.entity))
  if (!message) return null
  const { name, sender, receivers, fields, line, record } = message
  return (
    <div className="selected-message" role="group" aria-label="Selected message">
      <p>
        <b>{name}</b> from {sender} to {joinWithAnd(receivers)}, sent at{' '}
        {moment(trace.time(record))} in{' '}
        <button type="button" className="text-button" onClick={() => goTo({ line })}>
          line {line}
        </button>
      </p>
      {fields ? <code>{fields}</code> : <p>It has no fields.</p>}
      <div>
        <MenuButton look="line" subject={selection} />
        <Button look="line" onClick={() => setPane('why')}>
          Why this event?
        </Button>
        <Button
          look="line"
          onClick={({ currentTarget }) => {
            currentTarget.closest<HTMLElement>('.story')?.focus({ preventScroll: true })
            select(null)
          }}
        >
          Close
        </Button>
      </div>
    </div>
  )
}
