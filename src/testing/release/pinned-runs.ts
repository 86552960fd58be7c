/** The runs of a scenario that the baseline holds: those that its lesson shows or suggests, and those of every release. */
import { isTrue } from '../../analysis/story/facts.ts'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { changedParameters, valuesOf } from '../../scenario/document/parameters.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { runKey, runOfStep } from '../../scenario/document/story/pictures.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { cachedDerivedMetrics, cachedTrial } from '../library/cached-runs.ts'
import { askedInputsOf, inputsOf } from '../library/slides.ts'
import { type Trial, trial } from '../runs/trial.ts'
import { corpus } from './corpus.ts'
import { digestsOf } from './digest.ts'

export interface PinnedRun {
  readonly heading: string
  readonly inputs: RunInputs
  /** Whether the lesson leads to it, so that other tests need it too. */
  readonly isShown: boolean
  /** The ids of the named runs with these inputs; null stands for the main run. */
  readonly names: Set<string | null>
  /** What releases recorded for these inputs. */
  readonly released: ReturnType<typeof corpus>
}

/** The inputs after each suggested fault or scene, by its label. */
function* suggestedRuns(document: ScenarioDocument): Generator<[string, Partial<RunInputs>]> {
  const story = activeSteps(document)
  const middle = { ...story[story.length >> 1], suggestions: document.suggestions }
  for (const step of [middle, ...story])
    for (const suggestion of step.suggestions ?? []) {
      const { label, when = [], set, scene, needs, at = step.at, restartMs, ...fault } = suggestion
      const inputs = inputsOf(document, runOfStep(document, step))
      const { trace, summary } = cachedTrial(document, inputs)
      const usual = { trace, ...summary, parameters: valuesOf(document, inputs.parameters ?? {}) }
      if (!when.every((fact) => isTrue(fact, usual))) continue
      if (scene)
        yield [label, { parameters: document.sessionParameters ?? {}, interventions: scene }]
      const [cursor] = set || scene ? [] : stepCursors(trace, [{ at }])
      if (!cursor) continue
      const faults = [...(inputs.interventions ?? []), { ...fault, time: cursor.time }]
      if (restartMs !== undefined)
        faults.push({ time: cursor.time + restartMs * 1e6, action: 'reboot', target: fault.target })
      const parameters = { ...inputs.parameters, ...needs }
      yield [
        label,
        { ...inputs, parameters, interventions: faults.sort((a, b) => a.time - b.time) },
      ]
    }
}

export function describeInputs(document: ScenarioDocument, inputs: RunInputs): string {
  const parameters = Object.entries(changedParameters(document, inputs.parameters)).sort()
  return [
    `seed ${inputs.seed}`,
    ...parameters.map((pair) => pair.join('=')),
    ...inputs.interventions.map(formatIntervention),
  ].join(', ')
}

/** Each run once, however many names it has. */
export function pinnedRuns(document: ScenarioDocument): PinnedRun[] {
  const runs = new Map<string, PinnedRun>()
  const add = (name: string | null, given: Partial<RunInputs>): PinnedRun => {
    const inputs = { ...defaultInputs(document), ...given, revision: document.revision }
    const key = runKey(document, inputs)
    const heading = `${name ?? 'released run'} (${describeInputs(document, inputs)})`
    if (!runs.has(key))
      runs.set(key, { heading, inputs, isShown: name !== null, names: new Set(), released: [] })
    return runs.get(key) as PinnedRun
  }
  add('default run', {}).names.add(null)
  for (const { id } of document.runs ?? []) add(`run ${id}`, inputsOf(document, id)).names.add(id)
  for (const each of document.predictions) add(`question ${each.id}`, askedInputsOf(document, each))
  for (const [label, inputs] of suggestedRuns(document)) add(`suggestion “${label}”`, inputs)
  for (const released of corpus('runs').filter(({ inputs }) => inputs.scenario === document.id)) {
    const run = add(null, released.inputs)
    run.released.push(released)
    if (released.steps) run.names.add(null)
  }
  return [...runs.values()]
}

function checksOf({ setup, summary: { violations, limits = [], exercised } }: Trial) {
  const outcomeOf = (id: string) => ({
    violations: violations.filter(({ check }) => check === id).map(({ time }) => time),
    limits: limits.filter(({ check }) => check === id).map(({ limit, time }) => ({ limit, time })),
    exercised: exercised.includes(id),
  })
  return Object.fromEntries(setup.checks.map(({ id }) => [id, outcomeOf(id)]))
}

/** A run's results, as the corpus stores them. */
export function resultsOf(run: Trial) {
  const { fingerprint, endReason, metrics } = run.summary
  const digests = digestsOf(run.trace, run.setup.protocol !== undefined)
  return { fingerprint, ...digests, endReason, metrics, checks: checksOf(run) }
}

/** Metrics that need further runs are computed only where a release has recorded them. */
export function simulate(document: ScenarioDocument, { inputs, isShown, released }: PinnedRun) {
  const pairs = released.some((each) => each.pairs)
  const run =
    isShown && !pairs
      ? cachedTrial(document, inputs)
      : trial(document, inputs, 'everything', { derived: pairs })
  const derived = released.some((each) => each.derived) && cachedDerivedMetrics(document, inputs)
  const results = { ...resultsOf(run), ...(pairs && { pairs }), ...(derived && { derived }) }
  return { trace: run.trace, results }
}
