/** The answer under a parameter: its curve, the quantity before and after, and the author's reason. */
import { type ReactElement, useDeferredValue, useEffect, useMemo, useState } from 'react'
import { useStore } from 'zustand'
import { literal } from '../../analysis/wording/marks.ts'
import { count } from '../../base/words.ts'
import type { MetricSpec, Parameter, ScenarioDocument } from '../../document/document.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'
import { Bold } from '../controls/bold.tsx'
import { Button } from '../controls/button.tsx'
import { movingFocus } from '../controls/focus.ts'
import { ShowBoth } from '../experiment/show-both.tsx'
import { offersSweep, sweepQuery } from '../lab/sweep-entry.ts'
import type { AppState } from '../store/app-state.ts'
import { useApp, useAppStore } from '../store/context.ts'
import { usePlots } from '../store/pictures/use-plots.ts'
import { sliderQuestionHere } from '../store/story/notes.ts'
import { questionHere } from '../store/story/questions.ts'
import { useComposedRuns } from '../story/use-composed-runs.ts'
import {
  changeWords,
  curveNotes,
  effectHere,
  furtherMetrics,
  hasChanged,
  listedMetrics,
  pointsInOrder,
  settingWords,
  usualQuantity,
  verdictsOf,
} from './card-words.ts'
import { CurvePlot } from './curve-plot.tsx'
import { CurveRows } from './curve-rows.tsx'
import { type Curve, CurveRuns } from './curve-runs.ts'
import { canExplainValue, explainValue } from './explain-value.ts'
import './parameter-card.css'

interface Props {
  readonly document: ScenarioDocument
  readonly parameter: Parameter
}

function hasOpenQuestion(state: AppState): boolean {
  const question = questionHere(state)
  return state.hiddenFrom !== null || (question !== null && !state.answers[question.id]?.revealed)
}

export function ParameterCard(props: Props): ReactElement {
  return useApp(hasOpenQuestion) ? (
    <p className="parameter-card card-note">
      The result is hidden until you have answered the lesson’s question.
    </p>
  ) : (
    <OpenCard {...props} />
  )
}

function OpenCard({ document, parameter }: Props): ReactElement {
  const store = useAppStore()
  const runs = useMemo(
    () => new CurveRuns(store, document, parameter),
    [store, document, parameter],
  )
  useEffect(() => runs.start(), [runs])
  const hasPlots = usePlots()
  useEffect(() => runs.setPaused(!hasPlots), [runs, hasPlots])
  // The picture is drawn first, and the card in a later frame.
  const curve = useDeferredValue(useStore(runs.curve))
  const content = useMemo(
    () => curve && <CardContent curve={curve} onSimulateRest={() => runs.simulateRest()} />,
    [curve, runs],
  )
  const isStale = useApp((s) => s.inputs !== curve?.run.inputs)
  const isRefused = useApp((s) => s.refused !== null)
  return (
    <section
      className="parameter-card"
      aria-label="Result of this parameter"
      hidden={isRefused}
      data-progress={isStale ? 'stale' : curve?.progress}
    >
      {content ?? <p className="card-answer card-note">Simulating…</p>}
    </section>
  )
}

interface ContentProps {
  readonly curve: Curve
  readonly onSimulateRest: () => void
}

export function CardContent({ curve, onSimulateRest }: ContentProps): ReactElement {
  const store = useAppStore()
  const { parameter, now, startingValue, progress } = curve
  const [chosen, setChosen] = useState<MetricSpec | null>(null)
  const usual = usualQuantity(curve)
  const metric = chosen ?? usual
  const isChanged = now.value !== startingValue
  const canExplain = useApp(canExplainValue) && isChanged
  const canEnlarge = useApp(offersSweep)
  const question = useApp((s) => sliderQuestionHere(s, parameter.key))
  const effect = effectHere(curve)
  const hasWords = pointsInOrder(curve).some(
    ({ metrics }) => typeof metrics[metric.name] === 'string',
  )
  const onSelect = (value: ParameterValue): void => {
    store.setState({ card: parameter.key })
    const { inputs, setParameter } = store.getState()
    if (value !== (inputs?.parameters[parameter.key] ?? parameter.default))
      setParameter(parameter.key, value)
  }
  const enlarge = (): void =>
    store
      .getState()
      .openLab(sweepQuery(store.getState(), { switch: parameter.key, metric: metric.name }))
  return (
    <>
      <div className="card-answer">
        {parameter.kind === 'number' && !hasWords ? (
          <>
            <CurvePlot curve={curve} metric={metric} parameter={parameter} onSelect={onSelect} />
            <p className="curve-key card-note">
              {isChanged ? (
                <span data-role="before">before: {settingWords(parameter, startingValue)} </span>
              ) : null}
              <span data-role="now">now: {settingWords(parameter, now.value)}</span>
              {progress === 'simulating' ? <span>Simulating…</span> : null}
            </p>
          </>
        ) : (
          <CurveRows curve={curve} metric={metric} onSelect={onSelect} />
        )}
        {question ? <p>{question}</p> : null}
        <div aria-live="polite" aria-atomic="true">
          {verdictsOf(curve).map(({ text, isFailure }) => (
            <p key={text} className="card-verdict" data-failed={isFailure}>
              {text}
            </p>
          ))}
          <p className="card-quantity">
            {metric.label}: <span>{changeWords(curve, metric)}</span>
          </p>
        </div>
      </div>
      <MeasuredRun />
      {furtherMetrics(curve, metric, effect).map((each) => (
        <p key={each.name}>
          {each.label}: <Bold text={changeWords(curve, each)} />
        </p>
      ))}
      {effect ? (
        <p className="told">
          <Bold text={effect.text} />
        </p>
      ) : null}
      <div className="card-buttons">
        <ShowBoth parameter={parameter.key} />
        {canExplain ? (
          <Button look="line" onClick={movingFocus(() => explainValue(store, parameter.key))}>
            Explain
          </Button>
        ) : null}
        {canEnlarge ? (
          <Button look="line" title="Open this curve in the lab." onClick={enlarge}>
            Enlarge
          </Button>
        ) : null}
        {progress === 'stopped' ? (
          <Button look="line" onClick={onSimulateRest}>
            Run the remaining values
          </Button>
        ) : null}
      </div>
      {curveNotes(curve, metric).map((note) => (
        <p key={note} className="card-note">
          <Bold text={literal(note)} />
        </p>
      ))}
      <AllMetrics curve={curve} plotted={metric} onChoose={setChosen} />
    </>
  )
}

/** A step may draw two runs, and the card measures only one. */
function MeasuredRun(): ReactElement | null {
  const trace = useApp((s) => s.run?.trace)
  const [own, same] = useComposedRuns()?.filter((each) => each.trace === trace) ?? []
  return own && !same ? <p className="card-note">This is about the run “{own.title}”.</p> : null
}

interface MetricsProps {
  readonly curve: Curve
  readonly plotted: MetricSpec
  readonly onChoose: (metric: MetricSpec) => void
}

/** Without effects, nobody has said which metric matters, so they begin unfolded. */
function AllMetrics({ curve, plotted, onChoose }: MetricsProps): ReactElement | null {
  const metrics = listedMetrics(curve)
  if (metrics.length < 2) return null
  const changed = metrics.filter((each) => hasChanged(curve, each)).length
  return (
    <details className="card-metrics" open={!curve.document.effects?.length}>
      <summary>
        All {count(metrics.length, 'metric')}
        {changed > 0 ? ` (${changed} changed)` : ''}
      </summary>
      <p className="card-note">They are measured by the end of each run. Select one to plot it.</p>
      <div className="curve-rows">
        {metrics.map((each) => (
          <button
            key={each.name}
            type="button"
            aria-current={each === plotted}
            onClick={() => onChoose(each)}
          >
            <span>{each.label}</span>{' '}
            <span className="row-result">
              <Bold text={changeWords(curve, each)} />
            </span>
          </button>
        ))}
      </div>
    </details>
  )
}
