/** Follows what is known about a parameter of the run on screen. */
import { useDeferredValue, useEffect, useMemo } from 'react'
import { useStore } from 'zustand'
import type { Parameter, ScenarioDocument } from '../../../scenario/document/document.ts'
import { useAppStore } from '../../store/context.ts'
import { type Curve, CurveRuns, type Side } from './curve-runs.ts'

interface Subject {
  readonly document: ScenarioDocument
  readonly parameter: Parameter
}

/** While it is paused, it has only the runs before and now. */
export function useCurve(
  { document, parameter }: Subject,
  side: Side,
  isPaused: boolean,
): [Curve | null, CurveRuns] {
  const store = useAppStore()
  const runs = useMemo(
    () => new CurveRuns(store, document, parameter, side),
    [store, document, parameter, side],
  )
  useEffect(() => runs.start(), [runs])
  useEffect(() => runs.setPaused(isPaused), [runs, isPaused])
  // The picture is drawn first, and the card in a later frame.
  return [useDeferredValue(useStore(runs.curve)), runs]
}
