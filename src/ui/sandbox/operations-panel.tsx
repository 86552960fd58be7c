/** The side column of a sandbox of operations. */
import type { ReactElement } from 'react'
import { OperationBar } from '../act/operations.tsx'
import { Button } from '../controls/button.tsx'
import { ExperimentAccount, NextMoves } from '../experiment/experiment-pane.tsx'
import { experimentIndex, explanationHere, isAtResult } from '../store/changes/experiment.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { playOn } from '../store/modes/operations.ts'
import { Done } from '../story/done.tsx'
import { SandboxButtons } from './sandbox-buttons.tsx'
import './sandbox.css'

export function OperationsPanel(): ReactElement {
  const store = useAppStore()
  const { storyStep } = store.getState()
  const canGoBack = useApp((s) => experimentIndex(s) > 0)
  const isDecided = useApp(isAtResult)
  const isStopped = useApp((s) => !s.playing && explanationHere(s) !== null)
  const isEmpty = useApp((s) => s.inputs?.interventions.length === 0)
  const goOn = (): void => (isStopped ? playOn(store) : storyStep(1))
  return (
    <>
      <OperationBar />
      <ExperimentAccount />
      <NextMoves />
      <Done isFolded least={2} />
      {isEmpty ? null : (
        <div className="step-buttons">
          <Button look="line" aria-disabled={!canGoBack} onClick={() => storyStep(-1)}>
            Back
          </Button>
          <Button
            look={isDecided ? 'line' : 'solid'}
            aria-disabled={isDecided}
            onClick={() => isDecided || goOn()}
          >
            {isStopped ? 'Play on' : 'Next'}
          </Button>
        </div>
      )}
      <SandboxButtons />
    </>
  )
}
