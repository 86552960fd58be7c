/** A step's slider and its result. It has no curve and no other metric, which could answer a later question. */

import { type ReactElement, useCallback, useRef } from 'react'
import { metricsNamedBy } from '../../../many-runs/lab/parameter-curve.ts'
import { metricsOf } from '../../../many-runs/lab/sweep.ts'
import type {
  MetricSpec,
  NumberParameter,
  ScenarioDocument,
  StepSlider,
} from '../../../scenario/document/document.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { AnnounceText } from '../../lesson/story/announce.tsx'
import { startingValue } from '../../store/changes/before.ts'
import { setParameters } from '../../store/changes/parameter-actions.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import {
  changeWords,
  effectHere,
  isCompared,
  pointBefore,
  spokenResult,
  type Verdict,
  verdictsOf,
} from './card-words.ts'
import type { Curve } from './curve-runs.ts'
import { NumberLine } from './number-line.tsx'
import { useCurve } from './use-curve.ts'
import { useSteadyLine } from './use-steady-line.ts'
import { Verdicts } from './verdicts.tsx'
import './parameter-card.css'

export interface SliderCardProps {
  readonly document: ScenarioDocument
  readonly slider: StepSlider
}

/** What the move has broken. A failure of the step's own run is the caption's subject, or has not been taught yet. */
const newVerdicts = (curve: Curve): Verdict[] =>
  pointBefore(curve) ? verdictsOf(curve).filter(({ isNew }) => isNew) : []

export function SliderCard({ document, slider }: SliderCardProps): ReactElement {
  const store = useAppStore()
  const key = slider.switch
  const parameter = document.switches.find((each) => each.key === key) as NumberParameter
  const metric = metricsOf(document).find(({ name }) => name === slider.metric) as MetricSpec
  const value = Number(useApp((s) => s.inputs?.parameters[key]) ?? parameter.default)
  const own = Number(useApp((s) => startingValue(s, key)))
  // A value from the Parameters pane may lie outside the step's range.
  const reached = useRef(new Set([own])).current.add(value)
  const min = Math.min(slider.min ?? parameter.min, ...reached)
  const max = Math.max(slider.max ?? parameter.max, ...reached)
  const set = useCallback((to: number) => setParameters(store, { [key]: to }, true), [store, key])
  const [curve] = useCurve({ document, parameter }, 'own', true)
  const isStale = useApp((s) => s.inputs !== curve?.run.inputs)
  const box = useRef<HTMLDivElement>(null)
  useSteadyLine(box)
  return (
    <div className="parameters" ref={box}>
      <div className="parameter">
        <NumberLine its={{ ...parameter, min, max }} value={value} onSet={set} />
        <div className="parameter-card" data-progress={isStale ? 'stale' : 'whole'}>
          {curve ? <SliderResult curve={curve} metric={metric} /> : null}
          <AnnounceText
            text={
              curve && !isStale && reached.size > 1 && isCompared(curve)
                ? spokenResult(curve, metric, [], newVerdicts(curve))
                : ''
            }
          />
        </div>
      </div>
    </div>
  )
}

export function SliderResult({
  curve,
  metric,
}: {
  readonly curve: Curve
  readonly metric: MetricSpec
}): ReactElement {
  const { document } = curve
  const effects = (document.effects ?? []).filter((each) => {
    const named = metricsNamedBy(each)
    return named.length === 0 || named.includes(metric.name)
  })
  const effect = effectHere({ ...curve, document: { ...document, effects } })
  return (
    <>
      <p>
        {metric.label}: <b>{changeWords(curve, metric)}</b>{' '}
        <span className="card-note">in the finished run</span>
      </p>
      <Verdicts verdicts={newVerdicts(curve)} />
      {effect ? (
        <p>
          <Bold text={effect.text} />
        </p>
      ) : null}
    </>
  )
}
