/** The run on screen in words: the explanation of its faults, and the violation or error in which they end. */

import type { ReactElement, ReactNode } from 'react'
import type { StoreApi } from 'zustand/vanilla'
import { failureOf } from '../../../analysis/protocol/failure.ts'
import { count, groupDigits, moment } from '../../../analysis/wording/numbers.ts'
import type { Counterexample } from '../../../many-runs/search/results/check.ts'
import { changedParameters, valuesOf } from '../../../scenario/document/parameters.ts'
import { fitsLink, tooManyFaults } from '../../../sharing/links/interventions.ts'
import { episodesOf } from '../../../simulation/trace/actions.ts'
import { isCall } from '../../../simulation/trace/calls.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { ProtocolError } from '../../../simulation/trace/setup.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { CompareButton } from '../../experimenting/experiment/compare-button.tsx'
import { ExperimentPager } from '../../experimenting/experiment/experiment-pane.tsx'
import { ExperimentText } from '../../experimenting/experiment/experiment-text.tsx'
import { Done } from '../../lesson/story/done.tsx'
import type { RunView, Store } from '../../store/app-state.ts'
import { explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { closeMap } from '../../store/modes/map.ts'
import { isClocked, runModeOf } from '../../store/modes/mode.ts'
import { hasClock } from '../../store/playback/sandbox-clock.ts'
import { afterRun } from '../../store/runs/when-ready.ts'
import { failureSentence } from './check-bar.tsx'
import type { CodeHandle } from './code-editor.tsx'
import { Console } from './console.tsx'
import { CounterexampleSteps } from './counterexample.tsx'
import { repeatsCounterexample, showOutcome } from './use-check.ts'
import './run-story.css'

const FEW_PARAMETERS = 2

interface Props {
  readonly run: RunView
  /** Present if Check has found this very run. */
  readonly found: Counterexample | undefined
}

export function Verdict({ run, found }: Props): ReactNode {
  const isPlaying = useApp(
    (s) => explanationHere(s) !== null && s.approach !== null && !isAtResult(s),
  )
  // A verdict on the whole run would give a sandbox's future away.
  const isSandbox = useApp(hasClock)
  if (isSandbox) return null
  if (isPlaying && !found) return 'The run is playing.'
  const failure = failureSentence(run)
  const where = !found
    ? ''
    : found.run === 0
      ? ' Found near the last counterexample.'
      : ` Found in run\u00a0${groupDigits(found.run)}.`
  if (failure)
    return (
      <b data-tone="bad">
        {failure}
        <small>{where}</small>
      </b>
    )
  return run.setup.checks.length === 0
    ? 'There are no invariants yet. Add a function under @always.'
    : 'This run violates no invariant.'
}

const faultCount = ({ interventions }: RunInputs): number =>
  interventions.filter((each) => !isCall(each)).length

function runWithoutFaults(store: StoreApi<Store>, then: () => void): void {
  const { inputs, change } = store.getState()
  change({ interventions: inputs?.interventions.filter(isCall) ?? [] })
  afterRun(store, then)
}

/** The map adds its fault to those of the run on screen, which Check may have put there. */
export function FaultsOfMap(): ReactNode {
  const store = useAppStore()
  const faults = useApp((s) => (s.inputs && !isClocked(runModeOf(s)) ? faultCount(s.inputs) : 0))
  const isRepeat = useApp(repeatsCounterexample)
  if (faults === 0) return null
  const mapWithoutFaults = (): void => {
    closeMap(store)
    runWithoutFaults(store, () => store.getState().visit('map'))
  }
  return (
    <div className="map-faults">
      <p>
        Every run of this map also has {count(faults, 'fault')}{' '}
        {isRepeat ? 'from the last counterexample' : 'from the run that you came from'}.
      </p>
      <Button look="line" onClick={movingFocus(mapWithoutFaults)}>
        Run without faults
      </Button>
    </div>
  )
}

export function RunStory({ run, found, goTo }: Props & Pick<CodeHandle, 'goTo'>): ReactElement {
  const store = useAppStore()
  const steps = useApp((s) => explanationHere(s)?.steps)
  const isDecided = useApp(isAtResult)
  const isRepeat = useApp(repeatsCounterexample)
  const { summary, inputs } = run
  const { violation, record } = failureOf(run)
  // After a repair, how the run differs from one without faults is no news.
  const isRepaired = isRepeat && record === NONE
  const missed = summary?.didNotApply.length ?? 0
  const faults = faultCount(inputs)
  // Check leaves out a fault only together with its repair, so the repair alone may be needless.
  const hasRepair = episodesOf(inputs.interventions).some((episode) => episode.length > 1)
  return (
    <>
      {fitsLink(inputs.interventions) ? null : (
        <p className="check-note">{tooManyFaults(inputs.interventions)}</p>
      )}
      {steps?.[0]?.lines ? (
        <CounterexampleSteps steps={steps} />
      ) : steps ? (
        <div
          className="code-explanation"
          data-has-verdict={isRepaired || (isDecided && violation !== null)}
        >
          <ExperimentPager />
          {isRepaired ? <p>This run has the faults of the last counterexample.</p> : null}
          <ExperimentText hasTable={false} />
        </div>
      ) : violation ? (
        <p>{violation.sentence}</p>
      ) : null}
      {summary?.error ? <AuthorsError error={summary.error} goTo={goTo} /> : null}
      <div className="run-notes">
        <Done isFolded />
        <Console run={run} />
        <CompareButton look="quiet" />
        <ValuesInForce run={run} />
        {record !== NONE && faults === 0 && run.given === 0 ? (
          <p className="check-note">It happens without any fault.</p>
        ) : null}
        {found && faults > 1 && !hasRepair ? (
          <p className="check-note">No fault can be left out.</p>
        ) : null}
      </div>
      {missed > 0 ? <p className="check-note">{count(missed, 'fault')} had no effect.</p> : null}
      {(record === NONE || missed > 0) && faults > 0 ? (
        <Button
          look="line"
          onClick={movingFocus(() => runWithoutFaults(store, () => showOutcome(store)))}
        >
          Run without faults
        </Button>
      ) : null}
    </>
  )
}

/** Of many parameters, only those that differ from their defaults. */
function ValuesInForce({ run: { inputs } }: Pick<Props, 'run'>): ReactNode {
  const document = useApp((s) => s.document)
  if (!document) return null
  const shown = document.switches.length > FEW_PARAMETERS ? changedParameters : valuesOf
  return Object.entries(shown(document, inputs.parameters)).map(([key, value]) => (
    <code key={key} className="check-note">
      {key} = {String(value)}
    </code>
  ))
}

export function AuthorsError({
  error,
  goTo,
}: { readonly error: ProtocolError } & Pick<CodeHandle, 'goTo'>): ReactElement {
  const { line, message, variables, calls, where, time } = error
  return (
    <div className="code-error">
      <button type="button" onClick={() => goTo(error)}>
        <b>Error in line {line}</b> ({where}, at {moment(time)}): {message}
      </button>
      {calls.length > 1 ? (
        <ol aria-label="Calls">
          {calls.map((call, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a call may be listed twice
            <li key={i}>
              <button type="button" onClick={() => goTo(call)}>
                {i > 0 ? '→ ' : 'Calls: '}
                <code>{call.name}</code>, line {call.line}
              </button>
            </li>
          ))}
        </ol>
      ) : null}
      {variables.length > 0 ? (
        <ul aria-label="Variables">
          {variables.map(({ name, value }) => (
            <li key={name}>
              <code>
                {name} = {value}
              </code>
            </li>
          ))}
        </ul>
      ) : null}
    </div>
  )
}
