import { type ReactElement, useRef } from 'react'
import { ExperimentText } from '../experiment/experiment-text.tsx'
import { YourOperations } from '../sandbox/your-operations.tsx'
import { isByHandHere } from '../store/changes/by-hand.ts'
import { useApp } from '../store/context.ts'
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
      {isSandbox ? <YourOperations /> : byHand ? <ExperimentText /> : null}
    </div>
  )
}
