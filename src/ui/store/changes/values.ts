/** What the user has changed: the parameters that stay through the steps, and the baseline of an experiment. */

import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument, StoryStep } from '../../../scenario/document/document.ts'
import { withHorizonOf } from '../../../scenario/document/horizon.ts'
import type { Values } from '../../../scenario/document/parameters.ts'
import { breaksAssumption } from '../../../scenario/document/story/active-steps.ts'
import {
  namedInputs,
  type Picture,
  placesIn,
  runKey,
} from '../../../scenario/document/story/pictures.ts'
import type { ParameterValue, RunInputs } from '../../../simulation/trace/run-inputs.ts'
import type { AppState } from '../app-state.ts'

export { describeValues } from '../../../many-runs/text/results/parameter-values.ts'

type Changed = Partial<Pick<AppState, 'document' | 'named' | 'inputs' | 'changes'>>

export const parameterIn = (
  document: ScenarioDocument,
  { parameters }: Pick<RunInputs, 'parameters'>,
  key: string,
): ParameterValue | undefined =>
  parameters[key] ??
  (key === 'names' ? document.names : document.switches.find((each) => each.key === key)?.default)

export const withValues = (inputs: RunInputs, values: Values): RunInputs => ({
  ...inputs,
  parameters: { ...inputs.parameters, ...values },
})

export const withoutKeys = (values: Values, keys: readonly string[]): Values =>
  Object.fromEntries(Object.entries(values).filter(([key]) => !keys.includes(key)))

export const isSameRun = (document: ScenarioDocument, a: RunInputs, b: RunInputs): boolean =>
  runKey(document, a) === runKey(document, b)

/** The values that `inputs` has where it differs from `other`. */
export function differingValues(
  document: ScenarioDocument,
  inputs: RunInputs,
  other: RunInputs,
): Values {
  return Object.fromEntries(
    [...document.switches.map(({ key }) => key), 'names'].flatMap((key) => {
      const value = parameterIn(document, inputs, key)
      return value === undefined || value === parameterIn(document, other, key)
        ? []
        : [[key, value]]
    }),
  )
}

/** Those of the user's values that the run has. */
export function appliedChanges({ document, inputs, changes = {} }: Changed): Values {
  if (!document || !inputs) return {}
  return Object.fromEntries(
    Object.entries(changes).filter(([key, value]) => parameterIn(document, inputs, key) === value),
  )
}

/** Whether a named run has one of the user's values in place of its own. Its captions were written for its own. */
export function isVaried(state: Changed): boolean {
  const { document, named } = state
  const applied = Object.entries(appliedChanges(state))
  if (!document || !named || applied.length === 0) return false
  const own = namedInputs(document, named)
  return applied.some(([key, value]) => parameterIn(document, own, key) !== value)
}

/** Whether the step's slider has the only value of the user's. */
export function isOnlySliderMoved(state: Changed, step: StoryStep | undefined): boolean {
  const [key, other] = step?.slider ? Object.keys(state.changes ?? {}) : []
  return key !== undefined && key === step?.slider?.switch && !other && key in appliedChanges(state)
}

/** Beside its own slider, a caption stays as it was written, so that the reader can compare. The page then says which value it describes. */
export const describesOwnRun = (state: Changed, step: StoryStep | undefined): boolean =>
  isOnlySliderMoved(state, step) && isVaried(state)

/** Whether the step's words may be false in this run. A step of the main run is written for all values but those that it rules out. */
export function doubtsCaption(state: Changed, step: StoryStep | undefined): boolean {
  const { document, inputs } = state
  if (!document || !inputs || !step || describesOwnRun(state, step)) return false
  return isVaried(state) || breaksAssumption(document, step, inputs.parameters)
}

/** The wording of a question, the name of a level and a comparison at a fixed time depend on the lesson's own values. */
export const takesChanges = ({
  ask,
  inside,
  compare,
}: Pick<StoryStep, 'ask' | 'inside' | 'compare'>): boolean =>
  (ask ?? inside) === undefined && !(compare && 'ms' in compare.at)

/** The parameters in which a step's two runs differ. */
export function comparedKeys(document: ScenarioDocument, { run, compare }: Picture): string[] {
  if (compare?.run === undefined) return []
  const first = run === undefined ? defaultInputs(document) : namedInputs(document, run)
  return Object.keys(differingValues(document, first, namedInputs(document, compare.run)))
}

/** Where to look for each step in the run of `state`. */
export function stepPlaces(
  state: Changed & { readonly document: ScenarioDocument },
  story: readonly StoryStep[],
): ReturnType<typeof placesIn> {
  const places = placesIn(state.document, story, state.named)
  if (!isVaried(state)) return places
  return story.map((step, i) => (takesChanges(step) && places[i]) || { at: null })
}

/** The run that `inputs` would be without the user's experiment. A link holds everything that this reads. */
export function baselineOf(
  state: Pick<AppState, 'named' | 'changes'> & { readonly document: ScenarioDocument },
  inputs: RunInputs,
  replaced: Values = {},
): RunInputs {
  const { document, named } = state
  if (named === null) {
    const parameters = withoutKeys({ ...inputs.parameters, ...replaced }, ['byHand'])
    return withHorizonOf({ ...inputs, parameters, interventions: [] }, document)
  }
  return withValues(namedInputs(document, named), appliedChanges({ ...state, inputs }))
}

/** The run of a step without the values that stay through the steps. */
export function withoutChanges(
  {
    document,
    named,
    changes,
  }: Pick<AppState, 'named' | 'changes'> & { document: ScenarioDocument },
  inputs: RunInputs,
): RunInputs {
  if (named !== null) return namedInputs(document, named)
  const parameters = withoutKeys(inputs.parameters, Object.keys(changes))
  return withHorizonOf({ ...inputs, parameters, interventions: [] }, document)
}

/** Takes values out of those that stay through the steps. */
export function withoutValues(
  { changes, main }: AppState,
  keys: readonly string[],
): Pick<AppState, 'changes' | 'main'> {
  const dropped = keys.filter((key) => key in changes)
  if (dropped.length === 0) return { changes, main }
  return {
    changes: withoutKeys(changes, dropped),
    main: main && { ...main, parameters: withoutKeys(main.parameters, dropped) },
  }
}
