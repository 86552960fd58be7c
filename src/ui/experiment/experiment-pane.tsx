/** The side panel during an experiment. */

import type { ReactElement } from 'react'
import { TAKEAWAY, takeawayPicture } from '../../document/pictures.ts'
import { isByHand } from '../../trace/calls.ts'
import { MenuButton } from '../act/menu-button.tsx'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { part } from '../loading/part.tsx'
import type { AppState } from '../store/app-state.ts'
import { isByHandHere, playOn, presentOf } from '../store/by-hand.ts'
import { appliedChanges, describeValues, differingValues } from '../store/changes.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { experimentIndex, explanationHere, isAtResult } from '../store/experiment.ts'
import { pageExperiment } from '../store/experiment-actions.ts'
import { keepTriedValues } from '../store/parameter-actions.ts'
import { hasTyped } from '../store/predictions.ts'
import { resumeSession, sceneHere } from '../store/session-experiments.ts'
import { isInSession } from '../store/typing.ts'
import { isWatching } from '../store/what-if.ts'
import { Done } from '../story/done.tsx'
import { InvariantList } from '../story/invariant-list.tsx'
import { MapButton } from '../story/pane-buttons.tsx'
import { Results } from '../story/results.tsx'
import { ExperimentText, experimentProgress } from './experiment-text.tsx'
import { KeptValues } from './kept-values.tsx'

const ParameterValues = part(() =>
  import('../story/parameters.tsx').then((its) => its.ParameterValues),
)

/** The values that the experiment tries, unless they stay through the steps already. */
function triedValues(state: AppState): string {
  const { document, inputs, experiment } = state
  if (!document || !inputs || !experiment || isByHand(inputs.parameters)) return ''
  const kept = appliedChanges(state)
  const tried = differingValues(document, inputs, experiment.baseline)
  return Object.keys(tried).every((key) => key in kept) ? '' : describeValues(document, tried)
}

/** The title of the run that the experiment changes, if its step shows two. A new value may make the title false. */
function comparedRun({ document, experiment, named, inputs }: AppState): string | undefined {
  if (!document || !experiment || !inputs) return undefined
  if (Object.keys(differingValues(document, inputs, experiment.baseline)).length > 0)
    return undefined
  const step = document.story.find(({ id }) => id === experiment?.page)
  const answer = document.predictions.find(({ id }) => id === step?.ask)?.reveal
  const pictures = experiment?.page === TAKEAWAY ? [takeawayPicture(document)] : [step, answer]
  const hasOther = pictures.some((each) => (each?.compare?.run ?? named) !== named)
  return hasOther ? document.runs?.find(({ id }) => id === named)?.title : undefined
}

/** Pages through the steps where there is no story to return to. */
export function ExperimentPager(): ReactElement | null {
  const store = useAppStore()
  const count = useApp((s) => explanationHere(s)?.steps.length ?? 0)
  const index = useApp(experimentIndex)
  const isDecided = useApp(isAtResult)
  if (count < 2) return null
  return (
    <div className="experiment-pager">
      <Button look="line" aria-disabled={index === 0} onClick={() => pageExperiment(store, -1)}>
        Back
      </Button>
      <span>
        {index + 1} of {count}
      </span>
      <Button look="line" aria-disabled={isDecided} onClick={() => pageExperiment(store, 1)}>
        Next
      </Button>
    </div>
  )
}

export function ExperimentPane(): ReactElement {
  const store = useAppStore()
  const { storyStep, undo, resume } = store.getState()
  const isSession = useApp(hasTyped)
  const scene = useApp(sceneHere)
  const isWatched = useApp(isWatching)
  const leave = isSession ? () => resumeSession(store) : resume
  const progress = useApp(experimentProgress)
  const index = useApp(experimentIndex)
  const count = useApp((s) => explanationHere(s)?.steps.length)
  const isDecided = useApp(isAtResult)
  const compared = useApp(comparedRun)
  const tried = useApp(triedValues)
  const comparing = useApp((s) => s.other !== null)
  const isStopped = useApp((s) => isByHandHere(s) && !s.playing && !!explanationHere(s))
  const goOn = (): void => (isStopped ? playOn(store) : storyStep(1))
  const isEmpty = useApp((s) => isByHandHere(s) && s.inputs?.interventions.length === 0)
  return (
    <>
      <div
        className="step-text experiment-text"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a small screen
        tabIndex={0}
        data-experiment-step={count && index + 1}
        data-experiment-steps={count}
      >
        <p className={scene ? 'step-count scene-name' : 'step-count'}>{progress}</p>
        {scene?.watch && !isDecided ? <p className="told scene-watch">{scene.watch}</p> : null}
        {compared ? <p className="step-count">In the run “{compared}”</p> : null}
        {tried && isDecided ? <p className="kept-values">{tried}</p> : null}
        <KeptValues />
        <ExperimentText hasTable={!comparing && !scene} />
        {isEmpty ? <ParameterValues /> : null}
        {comparing && isDecided ? <Results /> : null}
        {isDecided && !isSession ? <InvariantList failedOnly={false} /> : null}
      </div>
      {isWatched ? (
        <div className="step-buttons map-return" data-decided={isDecided}>
          <MapButton look={isDecided ? 'solid' : 'line'} />
        </div>
      ) : null}
      <div className="step-buttons">
        <Button look="line" aria-disabled={index < 1} onClick={() => index > 0 && storyStep(-1)}>
          Back
        </Button>
        {isSession ? null : (
          <Button look="line" onClick={movingFocus(undo)}>
            Undo
          </Button>
        )}
        <Button
          look={isWatched && isDecided ? 'line' : 'solid'}
          onClick={isDecided ? movingFocus(leave) : goOn}
        >
          {!isDecided
            ? isStopped
              ? 'Play on'
              : 'Next'
            : isSession
              ? 'Continue typing'
              : 'Resume the story'}
        </Button>
      </div>
      <GoOn />
      {isSession ? null : <Done isFolded least={2} />}
    </>
  )
}

const MOVES_OFFERED = 2
/** A longer label would take the room of the result. */
const LONGEST_VALUES = 28

/** What can be done next, as a line of links. */
function GoOn(): ReactElement {
  const store = useAppStore()
  const { intervene } = store.getState()
  const isSession = useApp(isInSession)
  const moves = useApp((s) => (isAtResult(s) ? explanationHere(s)?.next : undefined))
  const tried = useApp((s) => (isAtResult(s) ? triedValues(s) : ''))
  const byHand = useApp((s) => isByHand(s.inputs?.parameters ?? {}))
  const offer = (label: string, act: () => void): ReactElement => (
    <Button key={label} look="quiet" onClick={movingFocus(act)}>
      {label}
    </Button>
  )
  return (
    <div className="try-it go-on">
      {moves?.slice(0, MOVES_OFFERED).map(({ label, intervention, replaces }) =>
        offer(label, () => {
          const now =
            byHand && intervention.action !== 'lose' && !replaces ? presentOf(store.getState()) : 0
          intervene({ ...intervention, time: Math.max(intervention.time, now) }, replaces)
        }),
      )}
      {tried
        ? offer(tried.length > LONGEST_VALUES ? 'Keep this change' : `Keep ${tried}`, () =>
            keepTriedValues(store),
          )
        : null}
      {isSession ? <MenuButton /> : null}
    </div>
  )
}
