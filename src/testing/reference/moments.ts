/** Links to each scenario's key moment. */
import { expect } from 'vitest'
import { tableOf } from '../../../scripts/lib/pages.mjs'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { StoryStep } from '../../scenario/document/document.ts'
import type { LibraryEntry } from '../../scenario/document/library-entry.ts'
import { activeSteps } from '../../scenario/document/story/active-steps.ts'
import { runKey, runOfStep } from '../../scenario/document/story/pictures.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { type LinkState, USUAL_VIEW } from '../../sharing/links/state.ts'
import { trial } from '../runs/trial.ts'

/** Where `npm start` serves the page. */
const PAGE = 'http://localhost:5173/'

/** A step that needs other settings than the lesson's is no page of it, so its link holds the run and the instant. */
function placeOf(
  { document, moment }: LibraryEntry,
  step: StoryStep,
): Pick<LinkState, 'inputs' | 'cursor'> & Partial<LinkState> {
  const { parameters = {}, interventions = [] } = moment
  const defaults = defaultInputs(document)
  const inputs = { ...defaults, parameters, interventions }
  if (
    runOfStep(document, step) !== null ||
    runKey(document, inputs) === runKey(document, defaults)
  ) {
    const page = { step: step.id, ...(step.ask && { question: step.ask }) }
    return { inputs: { ...defaults, seed: 1 }, cursor: { time: 0, ordinal: 0 }, page }
  }
  const { trace, summary } = trial(document, inputs)
  expect([document.id, summary.didNotApply]).toEqual([document.id, []])
  const [cursor] = stepCursors(trace, [step])
  if (!cursor) throw new Error(`${step.id} does not occur in ${document.id}.`)
  return { inputs, cursor, step: step.id }
}

function rowOf(entry: LibraryEntry): readonly string[] {
  const { document, moment } = entry
  const step = activeSteps(document, moment.parameters).find(({ id }) => id === moment.step)
  if (!step) throw new Error(`${document.id} has no step ${moment.step} with these parameters.`)
  const link = encodeLink({ ...placeOf(entry, step), selection: null, view: USUAL_VIEW })
  // A bracket would end the address early.
  expect(link).not.toMatch(/[()\s|]/)
  return [document.title, `[${step.title}](${PAGE}${link})`, moment.says]
}

export function momentTable(entries: readonly LibraryEntry[]): string {
  return entries.length > 0
    ? tableOf(['Scenario', 'Key moment', 'What it shows'], entries.map(rowOf))
    : ''
}
