import { type ReactElement, useRef } from 'react'
import { Button } from '../../drawing/controls/button.tsx'
import { SeedField } from '../../lesson/challenge/seed-field.tsx'
import { isByHandHere } from '../../store/changes/by-hand.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { ExperimentText } from '../experiment/experiment-text.tsx'
import { offersSweep, sweepQuery } from '../lab/sweep-entry.ts'
import { FoldedActionList } from '../sandbox/list-parts.ts'
import { ParameterValues } from './parameters.tsx'
import { useSteadyLine } from './use-steady-line.ts'

export function ParametersPane(): ReactElement {
  const byHand = useApp(isByHandHere)
  const isSandbox = useApp((s) => s.mode.kind === 'operations')
  const pane = useRef<HTMLDivElement>(null)
  useSteadyLine(pane)
  return (
    <div className="parameters" ref={pane}>
      <ParameterValues />
      <div className="form-row">
        <SeedField />
        <SweepButton />
      </div>
      {isSandbox ? <FoldedActionList /> : byHand ? <ExperimentText /> : null}
    </div>
  )
}

function SweepButton(): ReactElement | null {
  const { getState } = useAppStore()
  return useApp(offersSweep) ? (
    <Button look="line" onClick={() => getState().openLab(sweepQuery(getState()))}>
      Parameter sweep
    </Button>
  ) : null
}
