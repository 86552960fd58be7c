/** The Check button, with its progress and its result. */
import type { ReactElement, ReactNode } from 'react'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import { joinWithAnd } from '../../../analysis/wording/describe-intervention.ts'
import { capital } from '../../../analysis/wording/names.ts'
import { count, groupDigits } from '../../../analysis/wording/numbers.ts'
import { CHECK_RUNS, notTriedSentence } from '../../../many-runs/search/results/check.ts'
import {
  faultsNotTriedSentence,
  notTolerated,
} from '../../../many-runs/search/results/faults-not-tried.ts'
import { loadProtocol } from '../../../simulation/protocol/load.ts'
import type { Protocol } from '../../../simulation/protocol/model.ts'
import { notClaimed } from '../../../simulation/protocol/unclaimed-faults.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { violationWords } from '../../lesson/story/failures.ts'
import type { AppState, RunView } from '../../store/app-state.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { type CheckState, cancelCheck, showExample } from './use-check.ts'
import './check.css'

/** What fails in a run, if anything does. */
export function failureSentence(run: RunView): string | undefined {
  const { violation } = failureOf(run)
  if (violation)
    return `✕ ${violationWords(violation.kind)} ${capital(violation.label).replace(/\.$/, '')}.`
  return run.summary?.error ? 'The code stops with an error.' : undefined
}

const failureOnScreen = ({ run }: AppState): string | undefined =>
  run?.summary ? failureSentence(run) : undefined

function Result({ check }: { readonly check: CheckState }): ReactNode {
  const { status, done, sentence } = check
  const failure = useApp(failureOnScreen)
  if (status === 'no work') return <b>⚠ {sentence}</b>
  if (status === 'running') return 'Checking…'
  if (status === 'failed') return `Check failed: ${sentence}`
  if (status === 'too slow') return `Check stopped. ${sentence}`
  if (status === 'cancelled') return `Cancelled after ${count(done, 'run')} without a violation.`
  if (failure)
    return (
      <b data-tone="bad">
        {failure} <small>Check found no violation in {count(done, 'other run')}.</small>
      </b>
    )
  return <b data-tone="good">✓ No violation in {count(done, 'run')}.</b>
}

function protocolOf({ document, parameters }: CheckState): Protocol | undefined {
  const { protocol, protocolDefaults, exercise } = document
  if (protocol === undefined) return undefined
  return loadProtocol({ protocol, exercise }, { ...protocolDefaults, ...JSON.parse(parameters) })
}

function FaultsTried({ check }: { readonly check: CheckState }): ReactElement {
  const protocol = protocolOf(check)
  const notTried = protocol ? notClaimed(protocol) : notTolerated(check.document)
  return (
    <p className="check-note">
      {check.tried.length > 0
        ? `Check tried ${joinWithAnd(check.tried)}.`
        : 'No faults are declared, so Check tried none.'}{' '}
      Other runs may still fail. {faultsNotTriedSentence(notTried)}
    </p>
  )
}

/** A clean result says little about a situation that never arose. */
function Goals({ check }: { readonly check: CheckState }): ReactNode {
  const store = useAppStore()
  const goals = protocolOf(check)?.goals ?? []
  return goals.map(({ id, label }) => {
    const runs = check.sometimes[id] ?? 0
    const example = check.examples?.[id]
    return (
      <p key={id} className="check-note" role={runs === 0 ? 'alert' : undefined}>
        {runs === 0 ? <b>⚠ Goal never reached:</b> : `✓ Goal reached in ${count(runs, 'run')}:`}{' '}
        {label}{' '}
        {example ? (
          <button
            type="button"
            className="text-button"
            aria-label={`Show an example: ${label}`}
            onClick={() => showExample(store, example)}
          >
            Show an example
          </button>
        ) : null}
      </p>
    )
  })
}

export function LinesNeverRun({
  check,
  goTo,
}: {
  readonly check: CheckState | null
  readonly goTo: (place: { line: number }) => void
}): ReactNode {
  const lines = check?.status === 'clean' ? check.linesNeverRun : undefined
  if (!lines) return null
  if (lines.length === 0) return <p className="check-note">Every line of the handlers has run.</p>
  return (
    <p className="check-note never-run">
      <b>Lines never run ({lines.length}):</b>
      {lines.map((line) => (
        <button
          key={line}
          type="button"
          className="text-button"
          aria-label={`Line ${line}`}
          onClick={() => goTo({ line })}
        >
          {line}
        </button>
      ))}
    </p>
  )
}

/** They fold away where the steps of another run need the room. */
function CleanNotes({
  check,
  children,
}: {
  readonly check: CheckState
  readonly children: ReactNode
}): ReactElement {
  const isFolded = useApp((s) => s.mode.kind === 'watch' || failureOnScreen(s) !== undefined)
  const notTried = notTriedSentence(check.document, check)
  const notes = (
    <>
      <FaultsTried check={check} />
      {notTried ? <p className="check-note">⚠ {notTried}</p> : null}
      <Goals check={check} />
      {children}
    </>
  )
  if (!isFolded) return notes
  return (
    <details className="check-note">
      <summary>What Check tried</summary>
      {notes}
    </details>
  )
}

/** `children` describe the run on screen, and are shown unless Check has something else to say. */
export function CheckBar({
  check,
  onCheck,
  coverage,
  children,
}: {
  readonly check: CheckState | null
  /** Null where Check is not offered. */
  readonly onCheck: (() => void) | null
  /** A further note on a clean result. */
  readonly coverage?: ReactNode
  readonly children: ReactNode
}): ReactElement {
  const isRunning = check?.status === 'running'
  return (
    <>
      <div className="check-bar">
        {onCheck ? (
          <Button look={isRunning ? 'line' : 'solid'} onClick={isRunning ? cancelCheck : onCheck}>
            {isRunning ? 'Cancel' : 'Check'}
          </Button>
        ) : null}
        <p role="status" aria-label="Result">
          {check && check.status !== 'found' ? <Result check={check} /> : children}
        </p>
        {isRunning ? (
          <>
            <progress aria-label="Runs" value={check.done} max={CHECK_RUNS} />
            <span className="mono" aria-hidden="true">
              {groupDigits(check.done)}
            </span>
          </>
        ) : null}
      </div>
      {check?.status === 'clean' ? <CleanNotes check={check}>{coverage}</CleanNotes> : null}
    </>
  )
}
