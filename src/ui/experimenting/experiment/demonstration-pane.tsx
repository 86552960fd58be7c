/** The side panel during “Show it happen” and “Why is it needed?”. */

import { type ReactElement, useRef } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { InvariantList } from '../../lesson/story/invariant-list.tsx'
import { Prose } from '../../lesson/story/prose.tsx'
import { returnLabel } from '../../lesson/story/return-label.ts'
import { useHold } from '../../lesson/story/use-hold.ts'
import { useReadOn } from '../../lesson/story/use-read-on.ts'
import { demonstrate } from '../../store/changes/demonstration.ts'
import { explanationHere, isAtResult } from '../../store/changes/experiment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { demonstrationHere, STORY } from '../../store/modes/mode.ts'
import { experimentProgress } from './experiment-progress.ts'

export function DemonstrationPane(): ReactElement {
  const store = useAppStore()
  const { undo, resume, storyStep, back } = store.getState()
  const demonstration = useApp(demonstrationHere)
  const heading = useApp(experimentProgress)
  const isDecided = useApp(isAtResult)
  const step = useApp((s) => explanationHere(s)?.steps.at(isDecided ? -1 : 0))
  const playing = useApp((s) => s.playing)
  const isPresented = useApp((s) => s.presenting)
  const isPredicting = isPresented && !playing && !isDecided
  const refused = useApp((s) => s.refused)
  const exit = useApp((s) => returnLabel(s.back ?? { mode: STORY }))
  const isNeed = demonstration !== undefined && demonstration.kind !== 'example'
  const other = demonstration?.kind === 'with' ? 'without' : 'with'
  const hasConclusion = isDecided && isNeed
  const foot = useRef<HTMLDivElement>(null)
  const readOn = useReadOn(foot, hasConclusion)
  // A press that was meant for Skip must not leave the conclusion unread.
  const [isHeld] = useHold(hasConclusion && !readOn && !isPresented ? other : null)
  // One button does it all, so that it keeps the focus.
  const goOn = (): void => {
    if (readOn) readOn()
    else if (!hasConclusion) storyStep(1)
    else if (!isHeld) demonstrate(store, { ...demonstration, kind: other })
  }
  const next = isDecided ? `The same run ${other} the rule` : playing ? 'Skip' : 'Next'
  const leadsOn = !isDecided || readOn !== null || demonstration?.kind === 'without'
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls on a small screen */}
      <div className="step-text experiment-text" tabIndex={0}>
        <p className="step-count">{heading}</p>
        <h2>{step?.title ?? refused ?? 'Simulating…'}</h2>
        <Prose text={step?.text ?? ''} />
        {isPredicting && isNeed ? (
          <p className="told prediction-prompt">What will happen?</p>
        ) : null}
        {isDecided ? <InvariantList failedOnly /> : null}
      </div>
      <div className="foot step-buttons demonstration-buttons" ref={foot}>
        {isNeed ? (
          <Button look={leadsOn ? 'solid' : 'line'} aria-disabled={isHeld} onClick={goOn}>
            {readOn ? 'Read on' : next}
          </Button>
        ) : null}
        <Button
          look={isNeed && leadsOn ? 'line' : 'solid'}
          onClick={movingFocus(back ? undo : resume)}
        >
          {exit}
        </Button>
      </div>
    </>
  )
}
