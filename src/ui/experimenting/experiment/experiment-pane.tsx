/** The side panel during an experiment. */

import { type PropsWithChildren, type ReactElement, useRef } from 'react'
import { TAKEAWAY, takeawayPicture } from '../../../scenario/document/story/pictures.ts'
import { isByHand } from '../../../simulation/trace/calls.ts'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { useIsNarrow } from '../../drawing/controls/use-narrow.ts'
import { Done } from '../../lesson/story/done.tsx'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { PlayButton } from '../../lesson/story/play-button.tsx'
import { PlaceOnPhone } from '../../lesson/story/progress.tsx'
import { Results } from '../../lesson/story/results.tsx'
import { useReadOn } from '../../lesson/story/use-read-on.ts'
import type { AppState } from '../../store/app-state.ts'
import { presentOf } from '../../store/changes/by-hand.ts'
import { experimentIndex, explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { hasTyped } from '../../store/changes/faults.ts'
import { keepTriedValues } from '../../store/changes/parameter-actions.ts'
import { appliedChanges, describeValues, differingValues } from '../../store/changes/values.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { experimentHere } from '../../store/modes/mode.ts'
import { sceneHere } from '../../store/modes/shell.ts'
import { pageExperiment } from '../../store/playback/experiment-playback.ts'
import { CompareButton } from './compare-button.tsx'
import { experimentProgress } from './experiment-progress.ts'
import { ExperimentText } from './experiment-text.tsx'
import { KeptValues } from './kept-values.tsx'

/** The values that the experiment tries, unless they stay through the steps already. */
function triedValues(state: AppState): string {
  const { document, inputs } = state
  const experiment = experimentHere(state)
  if (!document || !inputs || !experiment || isByHand(inputs.parameters)) return ''
  const kept = appliedChanges(state)
  const tried = differingValues(document, inputs, experiment.baseline)
  return Object.keys(tried).every((key) => key in kept) ? '' : describeValues(document, tried)
}

/** The title of the run that the experiment changes, if its step shows two. A new value may make the title false. */
function comparedRun(state: AppState): string | undefined {
  const { document, named, inputs } = state
  const experiment = experimentHere(state)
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
  // The end of a run with an unmet goal follows the numbered steps.
  const numbered = useApp((s) => count - (explanationHere(s)?.steps.at(-1)?.isAtEnd ? 1 : 0))
  // Only a counterexample has a step for each numbered cause. Elsewhere, “3 of 3” might stand above a list of four.
  const hasStepPerCause = useApp((s) => !!explanationHere(s)?.steps[0]?.lines)
  if (count < 2) return null
  const ofCauses = index < numbered ? `${index + 1} of ${numbered}` : 'End'
  const ofSteps = isDecided ? 'Result' : `Step ${index + 1} of ${count}`
  return (
    <div className="experiment-pager">
      <Button look="line" aria-disabled={index === 0} onClick={() => pageExperiment(store, -1)}>
        Back
      </Button>
      <span>{hasStepPerCause ? ofCauses : ofSteps}</span>
      <Button look="line" aria-disabled={isDecided} onClick={() => pageExperiment(store, 1)}>
        Next
      </Button>
    </div>
  )
}

/** The explanation at the cursor, with what is known about its run. */
export function ExperimentAccount(): ReactElement {
  const hasTypedLines = useApp(hasTyped)
  const scene = useApp(sceneHere)
  const progress = useApp(experimentProgress)
  const index = useApp(experimentIndex)
  const count = useApp((s) => explanationHere(s)?.steps.length)
  const isDecided = useApp(isAtResult)
  const compared = useApp(comparedRun)
  const tried = useApp(triedValues)
  const comparing = useApp((s) => s.other !== null)
  return (
    <div
      className="step-text experiment-text"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a small screen
      tabIndex={0}
      data-experiment-step={count && index + 1}
      data-experiment-steps={count}
    >
      <p className={scene ? 'step-count scene-name' : 'step-count'}>
        {progress}
        {scene ? null : <PlaceOnPhone />}
      </p>
      {scene?.watch && !isDecided ? <p className="told scene-watch">{scene.watch}</p> : null}
      {compared ? <p className="step-count">In the run “{compared}”</p> : null}
      {tried && isDecided ? <p className="kept-values">{tried}</p> : null}
      <KeptValues />
      <ExperimentText hasTable={!comparing && !scene} />
      {comparing && isDecided ? <Results /> : null}
      {isDecided && !hasTypedLines ? <InvariantList failedOnly={false} /> : null}
    </div>
  )
}

interface PageButtonsProps extends PropsWithChildren {
  /** The label of the button that leaves the explanation. */
  readonly exit: string
  readonly onExit: () => void
}

/** Next stays Next at the result, so that one press too many does not leave. */
export function PageButtons({ exit, onExit, children }: PageButtonsProps): ReactElement {
  const storyStep = useApp((s) => s.storyStep)
  const canGoBack = useApp((s) => experimentIndex(s) > 0)
  const isDecided = useApp(isAtResult)
  const playing = useApp((s) => s.playing)
  const isNarrow = useIsNarrow()
  const foot = useRef<HTMLDivElement>(null)
  const readOn = useReadOn(foot, isDecided)
  const isOver = isDecided && !readOn
  const next = (
    <Button
      look={isOver ? 'line' : 'solid'}
      aria-disabled={isOver}
      onClick={() => (isDecided ? readOn?.() : storyStep(1))}
    >
      {readOn ? 'Read on' : 'Next'}
    </Button>
  )
  // On a phone, Next stays in the corner where the lesson has it.
  return (
    <div className="foot step-buttons experiment-buttons" ref={foot}>
      {isNarrow && playing ? (
        <PlayButton />
      ) : (
        <Button look="line" aria-disabled={!canGoBack} onClick={() => canGoBack && storyStep(-1)}>
          Back
        </Button>
      )}
      {isNarrow ? null : next}
      {children}
      <Button look={isOver ? 'solid' : 'line'} onClick={movingFocus(onExit)}>
        {exit}
      </Button>
      {isNarrow ? next : null}
    </div>
  )
}

export function ExperimentPane(): ReactElement {
  const { undo, resume } = useAppStore().getState()
  return (
    <>
      <ExperimentAccount />
      <PageButtons exit="Back to the lesson" onExit={resume}>
        <Button look="line" onClick={movingFocus(undo)}>
          Undo
        </Button>
      </PageButtons>
      <NextMoves />
      <Done isFolded least={2} />
    </>
  )
}

/** A fault of the map, while it is watched. */
export function WatchPane(): ReactElement {
  const visit = useApp((s) => s.visit)
  return (
    <>
      <ExperimentAccount />
      <PageButtons exit="Back to the map" onExit={() => visit('map')} />
      <NextMoves />
    </>
  )
}

const MOVES_OFFERED = 2
/** A longer label would take the room of the result. */
const LONGEST_VALUES = 28

/** What can be done next, as a line of links. */
export function NextMoves(): ReactElement {
  const store = useAppStore()
  const { intervene } = store.getState()
  const moves = useApp((s) => (isAtResult(s) ? explanationHere(s)?.next : undefined))
  const tried = useApp((s) => (isAtResult(s) ? triedValues(s) : ''))
  const isDecided = useApp(isAtResult)
  const byHand = useApp((s) => isByHand(s.inputs?.parameters ?? {}))
  const offer = (label: string, act: () => void): ReactElement => (
    <Button key={label} look="quiet" onClick={movingFocus(act)}>
      {label}
    </Button>
  )
  return (
    <div className="suggestions go-on">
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
      {isDecided ? <CompareButton look="quiet" /> : null}
    </div>
  )
}
