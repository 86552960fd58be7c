import type { ReactElement } from 'react'
import { ExperimentText } from '../experiment/experiment-text.tsx'
import { YourOperations } from '../sandbox/your-operations.tsx'
import { isByHandHere } from '../store/changes/by-hand.ts'
import { useApp } from '../store/context.ts'
import { Numbers } from './numbers.tsx'
import { ParameterValues } from './parameters.tsx'
import { Plots } from './plots.tsx'

export function ParametersPane(): ReactElement {
  const byHand = useApp(isByHandHere)
  const isSandbox = useApp((s) => s.mode.kind === 'operations')
  return (
    <>
      <ParameterValues />
      {isSandbox ? <YourOperations /> : byHand ? <ExperimentText /> : null}
      <Numbers />
      <Plots />
    </>
  )
}
