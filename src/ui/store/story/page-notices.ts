/** What a page says about the user's parameters. */

import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { literal } from '../../../analysis/wording/marks.ts'
import { count, valueWords } from '../../../analysis/wording/numbers.ts'
import { applicableParameters } from '../../../scenario/document/by-hand.ts'
import { changedParameters, type Values } from '../../../scenario/document/parameters.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import type { AppState } from '../app-state.ts'
import { startingValue } from '../changes/before.ts'
import {
  appliedChanges,
  comparedKeys,
  describesOwnRun,
  describeValues,
  takesChanges,
  withoutKeys,
} from '../changes/values.ts'
import { experimentHere, isAtTakeaway } from '../modes/mode.ts'
import { rivalRun, variedRival } from './rival.ts'
import { isVariationRefused } from './step-runs.ts'
import { stepHere, storyOf } from './steps.ts'

/** Leaves out the values that mean nothing in the run on screen. */
export function applicableValues({ document, inputs }: AppState, values: Values): string {
  if (!document || Object.keys(values).length === 0) return ''
  const switches = applicableParameters(document, inputs?.parameters)
  return describeValues({ ...document, switches }, values)
}

/** Those of the user's values that the run on screen lacks, in words. */
export const lackingValues = (state: AppState): string =>
  applicableValues(state, withoutKeys(state.changes, Object.keys(appliedChanges(state))))

function reasonWithout(state: AppState): string {
  const step = stepHere(state)
  if (experimentHere(state)) return 'This experiment began without it.'
  if (isAtTakeaway(state)) return 'The takeaway is about the lesson’s own values.'
  if (step?.ask) return 'The question is about the lesson’s own values.'
  if (isVariationRefused(state)) return 'This step cannot be simulated with it.'
  const compared = step && state.document ? comparedKeys(state.document, step) : []
  return step?.compare && (!takesChanges(step) || compared.some((key) => key in state.changes))
    ? 'This step compares two of the lesson’s own runs.'
    : 'The events of this step do not happen with it.'
}

/** The first step says so if the user's values shorten the lesson. */
function shortening(state: AppState): string {
  const story = storyOf(state)
  if (!state.document || state.mode.kind !== 'story' || stepHere(state) !== story[0]) return ''
  const usual = activeSteps(state.document).length
  return story.length < usual
    ? `, the lesson has ${count(story.length, 'step')} instead of ${usual}.`
    : ''
}

function missingRival(state: AppState): string {
  const [second, run] = [variedRival(state) && stepHere(state)?.compare, rivalRun(state)]
  if (!second || run === undefined || (run && stepCursors(run.trace, [second])[0])) return ''
  return run
    ? ', the events of this step’s second run do not happen.'
    : ', this step’s second run cannot be simulated.'
}

/** Empty unless the caption was written for another value of its step's slider. */
export function describedValue(state: AppState): string {
  const step = stepHere(state)
  const parameter = state.document?.switches.find(({ key }) => key === step?.slider?.switch)
  const isBesideText = state.mode.kind === 'story' && describesOwnRun(state, step)
  if (parameter?.kind !== 'number' || !isBesideText) return ''
  const own = valueWords(Number(startingValue(state, parameter.key)), parameter.unit)
  return literal(`${parameter.label} = ${own}`)
}

/** Says which of the user's values the run on screen has, or why it cannot have them. */
export function valuesNotice(state: AppState): string {
  const [values, lacking] = [applicableValues(state, state.changes), lackingValues(state)]
  if (lacking) return `Shown without **${literal(lacking)}**. ${reasonWithout(state)}`
  const described = describedValue(state)
  if (described) return `With **${literal(values)}**. The text was written for **${described}**.`
  return values && `With **${literal(values)}**${missingRival(state) || shortening(state)}`
}

/** A teacher's steps are tied to instants of one run. */
export function annotationNotice({ base, document, inputs, named }: AppState): string {
  if (!base || !document || named !== null) return ''
  const isChanged = Object.keys(changedParameters(document, inputs?.parameters ?? {})).length > 0
  return isChanged ? '**This text was written for other parameters.**' : ''
}
