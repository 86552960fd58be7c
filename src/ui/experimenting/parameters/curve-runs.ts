/** Simulates the runs of a parameter's curve one after another, and only while the picture waits for nothing. */

import { createStore, type StoreApi } from 'zustand/vanilla'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import {
  CURVE_LEVEL,
  type CurvePoint,
  curveValues,
  failedPoint,
  moves,
  pointInputs,
  pointOf,
  quantityOf,
  valueAtBend,
} from '../../../many-runs/lab/parameter-curve.ts'
import type { Parameter, ScenarioDocument } from '../../../scenario/document/document.ts'
import { runKey } from '../../../scenario/document/story/pictures.ts'
import { hasOtherUsers } from '../../../simulation/trace/other-users.ts'
import type { ParameterValue, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { SimulationClient } from '../../../worker/client.ts'
import type { RunView, Store } from '../../store/app-state.ts'
import { startingValue } from '../../store/changes/before.ts'
import { NOTHING_CHANGED, obstacleTo } from '../../store/changes/parameter-actions.ts'
import { differingValues, isSameRun, withoutKeys, withValues } from '../../store/changes/values.ts'
import { figuresHere, secondRunOf } from '../../store/pictures/step-focus.ts'
import { fixedByPlot } from '../../store/pictures/sweep-plots.ts'
import { collect } from '../../store/runs/run-view.ts'
import { asSentence } from '../../store/runs/runs.ts'
import { isReady } from '../../store/runs/when-ready.ts'

/** After this many records, which take a few seconds, a curve goes on only at the user's request. */
const MOST_RECORDS = 1_500_000
/** The curve waits this long after a new picture, because a slider that is being dragged soon asks for the next. */
const QUIET_MS = 150
const MOST_BEND_RUNS = 4
const KEPT_CURVES = 24

/** What is known about one parameter of a finished run. */
export interface Curve {
  readonly document: ScenarioDocument
  readonly parameter: Parameter
  readonly run: RunView
  /** The run of the present point. Beside a plot it has the plot's values, and otherwise it is `run`. */
  readonly measured: RunView
  readonly now: CurvePoint
  readonly startingValue: ParameterValue
  /** The run at the starting value. An author's sentence may depend on its trace. */
  readonly before: RunView | undefined
  /** These include every value that the user has tried. */
  readonly points: ReadonlyMap<ParameterValue, CurvePoint>
  readonly progress: 'simulating' | 'stopped' | 'whole'
}

interface Results {
  readonly points: Map<ParameterValue, CurvePoint>
  recordsLeft: number
  /** The values that were added to find a bend. Null once that search has ended, so that dragging begins no other. */
  bendValues: Set<number> | null
}

const curvesOf = cached((_: ScenarioDocument) => new LruCache<string, Results>(KEPT_CURVES))

/** The picture's worker stays free, and keeps the run that a Sandbox's next action continues. */
const clients = { own: new SimulationClient(), rival: new SimulationClient() }

/** The run on screen, or the second run of a step that compares two. */
export type Side = keyof typeof clients

/** A rival has a curve if it is another run, and takes the slider's value. */
function rivalOf(state: Store, { key, kind }: Parameter): RunView | null {
  const { document, run, other } = state
  const rival = other || kind !== 'number' ? null : secondRunOf(state)
  if (!document || !run || !rival || isSameRun(document, run.inputs, rival.inputs)) return null
  return key in differingValues(document, run.inputs, rival.inputs) ? null : rival
}

/** Beside a plot, the card's runs are like the plot's, so that both give the same number for the same values. */
function measuredInputs(state: Store, { inputs }: RunView, { key }: Parameter): RunInputs {
  if (!state.document?.sweeps) return inputs
  const fixed = fixedByPlot(state.document, figuresHere(state))
  const plotted = withValues(inputs, withoutKeys(fixed, [key, ...Object.keys(state.changes)]))
  return isSameRun(state.document, inputs, plotted) ? inputs : plotted
}

const isShown = (state: Store): boolean => isReady(state) && state.refused === null && !state.held

export class CurveRuns {
  /** While another run is on its way, this stays with the run that the picture holds. */
  readonly curve: StoreApi<Curve | null> = createStore<Curve | null>(() => null)
  private readonly store: StoreApi<Store>
  private readonly document: ScenarioDocument
  private readonly parameter: Parameter
  private readonly side: Side
  private run: RunView | null = null
  private inputs: RunInputs | null = null
  /** The runs that were simulated with their traces: at the present value, and at the starting value. */
  private traced: readonly (RunView | undefined)[] = []
  private isPaused = false
  private cancel: (() => void) | null = null

  constructor(
    store: StoreApi<Store>,
    document: ScenarioDocument,
    parameter: Parameter,
    side: Side = 'own',
  ) {
    this.side = side
    this.store = store
    this.document = document
    this.parameter = parameter
  }

  /** Follows the run on screen. Returns the function that stops it. */
  start(): () => void {
    const follow = (): void => {
      const state = this.store.getState()
      const isSettled = state.document === this.document && isShown(state)
      const run = !isSettled
        ? null
        : this.side === 'own'
          ? state.run
          : rivalOf(state, this.parameter)
      if (isSettled && !run) this.curve.setState(null)
      const inputs = run && measuredInputs(state, run, this.parameter)
      if (run === this.run && (inputs === run?.inputs) === (this.inputs === run?.inputs)) return
      this.run = run
      this.inputs = inputs
      this.advance(QUIET_MS)
    }
    const unsubscribe = this.store.subscribe(follow)
    follow()
    return () => {
      unsubscribe()
      this.run = null
      this.cancel?.()
    }
  }

  /** A curve pauses while a step's plot, which is part of the picture, or another curve is simulated. */
  setPaused(isPaused: boolean): void {
    this.isPaused = isPaused
    this.advance(QUIET_MS)
  }

  simulateRest(): void {
    if (this.run) this.resultsFor(this.run).recordsLeft = Number.POSITIVE_INFINITY
    this.advance()
  }

  private inputsAt({ inputs }: RunView, value: ParameterValue): RunInputs {
    return pointInputs(this.inputs ?? inputs, this.parameter.key, value)
  }

  private keyAt(run: RunView, value: ParameterValue): string {
    return runKey(this.document, this.inputsAt(run, value))
  }

  /** The parameter's own value is no part of the key, so dragging its slider keeps the results. */
  private resultsFor(run: RunView): Results {
    const curves = curvesOf(this.document)
    const key = this.parameter.key + this.keyAt(run, this.parameter.default)
    const results = curves.get(key) ?? {
      points: new Map(),
      recordsLeft: MOST_RECORDS,
      bendValues: new Set<number>(),
    }
    curves.set(key, results)
    return results
  }

  private runAtHand(run: RunView, value: ParameterValue): RunView | undefined {
    const { other, prepared } = this.store.getState()
    const key = this.keyAt(run, value)
    return [run, ...this.traced, other ?? undefined, prepared.get(key) ?? undefined].find(
      (each) => each?.summary && runKey(this.document, each.inputs) === key,
    )
  }

  private nextAtBend(results: Results): number | undefined {
    const { document, parameter } = this
    const { bendValues, recordsLeft } = results
    if (!bendValues || parameter.kind !== 'number' || recordsLeft <= 0) return undefined
    const points = [...results.points.values()]
    const quantity = quantityOf(document, parameter.key, points)
    // Words are listed in rows, and a further row would move the others.
    const hasWords = points.some(({ metrics }) => typeof metrics[quantity.name] === 'string')
    const value =
      !hasWords && moves(quantity, points) ? valueAtBend(parameter, quantity, points) : undefined
    if (value !== undefined && bendValues.add(value).size <= MOST_BEND_RUNS) return value
    results.bendValues = null
    return undefined
  }

  /** Publishes what is known, and begins the next run. */
  private advance(delayMs = 0): void {
    this.cancel?.()
    const { document, parameter, run } = this
    if (!run?.summary) return
    const results = this.resultsFor(run)
    const { points, recordsLeft } = results
    const value = run.inputs.parameters[parameter.key] ?? parameter.default
    // With other users, the run on screen is longer than the curve's runs, and so is none of its points.
    const isPoint = !hasOtherUsers(run.inputs.parameters)
    const isRefused = (each: ParameterValue): boolean =>
      points.get(each)?.failures[0]?.kind === 'refused'
    const measured = isPoint ? this.runAtHand(run, value) : undefined
    if (isPoint && !measured && !isRefused(value))
      return this.simulateSoon(run, value, true, delayMs)
    const now = measured?.summary ? pointOf(value, measured.summary) : points.get(value)
    if (!now) return this.simulateSoon(run, value, false, delayMs)
    const start = startingValue(this.store.getState(), parameter.key) ?? parameter.default
    const before = isPoint ? this.runAtHand(run, start) : undefined
    this.traced = [measured, before]
    if (before?.summary) points.set(start, pointOf(start, before.summary))
    points.set(now.value, now)
    const needsBefore = isPoint && this.side === 'own' && !before && !isRefused(start)
    const next = needsBefore
      ? start
      : ([start, ...curveValues(parameter)].find((each) => !points.has(each)) ??
        this.nextAtBend(results))
    const goesOn = next !== undefined && (needsBefore || recordsLeft > 0)
    this.curve.setState({
      document,
      parameter,
      run,
      measured: measured ?? run,
      now,
      startingValue: start,
      before,
      points: new Map(points),
      progress: goesOn ? 'simulating' : next === undefined ? 'whole' : 'stopped',
    })
    if (goesOn && (!this.isPaused || needsBefore))
      this.simulateSoon(run, next, needsBefore, delayMs)
  }

  private simulateSoon(
    run: RunView,
    value: ParameterValue,
    isTraced: boolean,
    delayMs: number,
  ): void {
    const timer = setTimeout(() => this.simulate(run, value, isTraced), delayMs)
    this.cancel = () => clearTimeout(timer)
  }

  private simulate(run: RunView, value: ParameterValue, isTraced: boolean): void {
    const { document, parameter } = this
    const results = this.resultsFor(run)
    const inputs = this.inputsAt(run, value)
    let stop: (() => void) | undefined
    const cancel = (): void => {
      stop?.()
      this.cancel = null
    }
    this.cancel = cancel
    const add = (point: CurvePoint): void => {
      results.points.set(value, point)
      if (this.cancel === cancel) this.advance()
    }
    const failed = (sentence: string): void =>
      add(failedPoint(value, 'refused', asSentence(sentence)))
    const client = clients[this.side]
    const obstacle = this.side === 'own' && obstacleTo(this.store, { [parameter.key]: value })
    if (obstacle) return failed(obstacle.sentence.replace(` ${NOTHING_CHANGED}`, ''))
    const keep = (traced: RunView): void => {
      this.traced = [...this.traced, traced]
      if (traced.summary) add(pointOf(value, traced.summary))
    }
    stop = isTraced
      ? client.run(
          { inputs, document, level: 'everything' },
          { ...collect(inputs, document, keep, failed), isEarly: true },
        )
      : client.run(
          { inputs, document, level: CURVE_LEVEL },
          {
            isEarly: true,
            done: (summary) => {
              results.recordsLeft -= summary.records
              add(pointOf(value, summary))
            },
            failed,
            died: (_, __, last) =>
              last && add(failedPoint(value, 'unfinished', 'The simulator stopped in this run.')),
          },
        )
  }
}
