/** The answer under a parameter: its curve, the quantity before and after, and the author's reason. */

import { type ReactElement, useMemo, useState } from 'react'
import { literal } from '../../../analysis/wording/marks.ts'
import { count } from '../../../base/words.ts'
import type {
  MetricSpec,
  Parameter,
  ScenarioDocument,
} from '../../../scenario/document/document.ts'
import type { ParameterValue } from '../../../simulation/trace/run-inputs.ts'
import { Bold } from '../../drawing/controls/bold.tsx'
import { Button } from '../../drawing/controls/button.tsx'
import { movingFocus } from '../../drawing/controls/focus.ts'
import { AnnounceText } from '../../lesson/story/announce.tsx'
import { useComposedRuns } from '../../lesson/story/use-composed-runs.ts'
import type { AppState } from '../../store/app-state.ts'
import { isAmongOtherUsers } from '../../store/changes/other-users.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { isEmptySandbox } from '../../store/modes/operations.ts'
import { usePlots } from '../../store/pictures/use-plots.ts'
import { sliderQuestionHere } from '../../store/story/notes.ts'
import { hasOpenQuestion, keepsOwnValues } from '../../store/story/questions.ts'
import { CompareButton } from '../experiment/compare-button.tsx'
import { canSweep, sweepQuery } from '../lab/sweep-entry.ts'
import {
  allMetrics,
  changeWords,
  curveNotes,
  effectHere,
  furtherMetrics,
  hasChanged,
  isCompared,
  judgedPoints,
  pointsInOrder,
  settingWords,
  spokenChange,
  spokenResult,
  sweptValues,
  usualQuantity,
  verdictsOf,
  zigzags,
} from './card-words.ts'
import { CurvePlot, type CurveProps } from './curve-plot.tsx'
import { CurveRows } from './curve-rows.tsx'
import type { Curve } from './curve-runs.ts'
import { canExplainValue, explainValue } from './explain-value.ts'
import { useCurve } from './use-curve.ts'
import { Verdicts } from './verdicts.tsx'
import './parameter-card.css'

const HIDDEN = 'The result is hidden until you have answered the lesson’s question.'
const BRIEF_RUN = 'in a separate run of twenty seconds, without your actions'

interface Props {
  readonly document: ScenarioDocument
  readonly parameter: Parameter
}

/** A curve's runs would keep the instants of a text's run. Among other users, they have no actions. */
const hasNoCurve = (state: AppState): boolean =>
  state.ownScenario?.text !== undefined && !isAmongOtherUsers(state)

function reasonWithoutCard(state: AppState): string | null {
  if (isAmongOtherUsers(state)) return null
  if (keepsOwnValues(state)) return `${HIDDEN} Its picture keeps the lesson’s own values.`
  if (state.hiddenFrom !== null || hasOpenQuestion(state)) return HIDDEN
  return placeOf(state) === 'sandbox' && isEmptySandbox(state) && !hasNoCurve(state)
    ? 'Do something in the Sandbox first. Its result for each value then appears here.'
    : null
}

export function ParameterCard(props: Props): ReactElement {
  const reason = useApp(reasonWithoutCard)
  const hasCurve = !useApp(hasNoCurve)
  if (reason) return <p className="parameter-card card-note">{reason}</p>
  if (hasCurve) return <OpenCard {...props} />
  return (
    <section className="parameter-card" aria-label="Result of this parameter">
      <p className="card-note">
        The lines are read again with each value, and the picture shows the result.
      </p>
      {props.parameter.says ? <p className="card-note">{props.parameter.says}</p> : null}
      <div className="card-buttons">
        <CompareButton parameter={props.parameter.key} />
      </div>
    </section>
  )
}

const progressOf = ({ progress }: Curve, rival?: Curve | null): Curve['progress'] =>
  progress === 'whole' && rival ? rival.progress : progress

function OpenCard(props: Props): ReactElement {
  const hasPlots = usePlots()
  const [curve, runs] = useCurve(props, 'own', !hasPlots)
  const [rival, rivalRuns] = useCurve(props, 'rival', !hasPlots || curve?.progress === 'simulating')
  const content = useMemo(() => {
    const simulateRest = (): void => {
      runs.simulateRest()
      rivalRuns.simulateRest()
    }
    return curve && <CardContent curve={curve} rival={rival} onSimulateRest={simulateRest} />
  }, [curve, rival, runs, rivalRuns])
  const isStale = useApp((s) => s.inputs !== curve?.run.inputs)
  const isRefused = useApp((s) => s.refused !== null)
  return (
    <section
      className="parameter-card"
      aria-label="Result of this parameter"
      hidden={isRefused}
      data-progress={isStale ? 'stale' : curve && progressOf(curve, rival)}
    >
      {content ?? <p className="card-answer card-note">Simulating…</p>}
    </section>
  )
}

interface ContentProps {
  readonly curve: Curve
  readonly rival?: Curve | null
  readonly onSimulateRest: () => void
}

export function CardContent({ curve, rival, onSimulateRest }: ContentProps): ReactElement {
  const store = useAppStore()
  const { parameter, now, startingValue } = curve
  const progress = progressOf(curve, rival)
  const [chosen, setChosen] = useState<MetricSpec | null>(null)
  const usual = usualQuantity(curve)
  const metric = chosen ?? usual
  const isChanged = now.value !== startingValue
  const canExplain = useApp(canExplainValue) && isChanged
  const hasOthers = useApp(isAmongOtherUsers)
  const canEnlarge = useApp(canSweep) && !hasOthers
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
  const enlarge = (): void => {
    const state = store.getState()
    const query = sweepQuery(
      { ...state, inputs: curve.measured.inputs },
      { switch: parameter.key, metric: metric.name, values: sweptValues(curve) },
      rival?.measured.inputs,
    )
    if (state.authored) state.show(`sweep:${query}`)
    else state.openLab(query)
  }
  return (
    <>
      <div className="card-answer">
        <p className="card-note">
          {metric.label} (
          {hasOthers
            ? BRIEF_RUN
            : curve.measured === curve.run
              ? 'whole run'
              : 'in a run like the plot’s'}
          )
        </p>
        {parameter.kind === 'number' && !hasWords ? (
          <>
            <CurvePlot
              curve={curve}
              rival={rival}
              metric={metric}
              parameter={parameter}
              onSelect={onSelect}
            />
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
        <div>
          <Verdicts verdicts={verdictsOf(curve)} />
          <Quantity curve={curve} rival={rival} metric={metric} />
        </div>
      </div>
      {effect ? (
        <p className="told">
          <Bold text={effect.text} />
        </p>
      ) : null}
      <div className="card-buttons">
        <CompareButton parameter={parameter.key} />
        {canExplain ? (
          <Button look="line" onClick={movingFocus(() => explainValue(store, parameter.key))}>
            Explain
          </Button>
        ) : null}
        {canEnlarge ? (
          <Button
            look="line"
            title="Open this curve as a plot that you can save."
            onClick={enlarge}
          >
            Enlarge
          </Button>
        ) : null}
        {progress === 'stopped' ? (
          <Button look="line" onClick={onSimulateRest}>
            Run the remaining values
          </Button>
        ) : null}
      </div>
      {curveNotes(curve, metric, judgedPoints(curve)).map((note) => (
        <p key={note} className="card-note">
          <Bold text={literal(note)} />
        </p>
      ))}
      {zigzags(curve, metric) ? (
        <p className="card-note">
          Each point is a single run. If the runs draw random numbers, a bump may be chance.
        </p>
      ) : null}
      {parameter.says ? (
        <details className="card-note">
          <summary>About “{parameter.label}”</summary>
          <p>{parameter.says}</p>
        </details>
      ) : null}
      <AllMetrics curve={curve} plotted={metric} onChoose={setChosen} />
    </>
  )
}

/** The quantity before and after. In a step that draws two runs, each line names its own. */
function Quantity({ curve, rival, metric }: Omit<CurveProps, 'onSelect'>): ReactElement {
  const trace = useApp((s) => s.run?.trace)
  const runs = useComposedRuns()
  const [own, second] = [true, false].map(
    (isOwn) => runs?.find((each) => (each.trace === trace) === isOwn)?.title,
  )
  // The card opens at a touch, before the new value arrives, and the starting value's result is no news then.
  const [hasMoved, setHasMoved] = useState(false)
  if (!hasMoved && curve.now.value !== curve.startingValue) setHasMoved(true)
  const isCurrent = useApp((s) => s.inputs === curve.run.inputs) && hasMoved && isCompared(curve)
  return (
    <>
      <AnnounceText
        text={isCurrent ? `${second ? `For “${own}”: ` : ''}${spokenResult(curve, metric)}` : ''}
      />
      <AnnounceText
        text={
          isCurrent && rival && second && isCompared(rival)
            ? `For “${second}”: ${spokenChange(rival, metric)}`
            : ''
        }
      />
      {second ? <p className="card-note">For “{own}”:</p> : null}
      <p className="card-quantity">
        {metric.label}: <span>{changeWords(curve, metric)}</span>
      </p>
      {furtherMetrics(curve, metric, effectHere(curve)).map((each) => (
        <p key={each.name}>
          {each.label}: <Bold text={changeWords(curve, each)} />
        </p>
      ))}
      {rival && second ? (
        <p className="card-rival">
          ■ For “{second}”: <b>{changeWords(rival, metric)}</b>
          {curveNotes(rival, metric).map((note) => (
            <small key={note}>{note}</small>
          ))}
        </p>
      ) : null}
    </>
  )
}

interface MetricsProps {
  readonly curve: Curve
  readonly plotted: MetricSpec
  readonly onChoose: (metric: MetricSpec) => void
}

/** Without effects, nobody has said which metric matters, so they begin unfolded. */
function AllMetrics({ curve, plotted, onChoose }: MetricsProps): ReactElement | null {
  const metrics = allMetrics(curve)
  if (metrics.length < 2) return null
  const changed = metrics.filter((each) => hasChanged(curve, each)).length
  return (
    <details open={!curve.document.effects?.length}>
      <summary>
        All {count(metrics.length, 'metric')}
        {changed > 0 ? ` (${changed} changed)` : ''}
      </summary>
      <p className="card-note">Select one to plot it.</p>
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
