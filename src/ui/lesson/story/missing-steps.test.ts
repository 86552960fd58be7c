import { expect, test } from 'vitest'
import { BEGIN } from '../../../analysis/cursors.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { fixtureDocument } from '../../../testing/fixtures/scenarios.ts'
import { createAppStore } from '../../store/store.ts'
import { storyOf } from '../../store/story/steps.ts'
import { missingWords } from './missing-steps.ts'

globalThis.requestAnimationFrame ??= () => 0

test('beats that do not occur are named where they are few and give nothing away', () => {
  const document = fixtureDocument('lost-reply') as ScenarioDocument
  const store = createAppStore(fixtureDocument)
  store.getState().openRun({ document, authored: false, inputs: defaultInputs(document) })
  const story = storyOf(store.getState())
  const words = (missing: number, state: object = {}): string | null => {
    const storySteps = story.map((_, i) => (i < missing ? null : BEGIN))
    store.setState({ storySteps, stepsLocated: true, authored: false, hiddenFrom: null, ...state })
    return missingWords(store.getState())
  }
  const [first, second] = story.map(({ title }) => `“${title}”`)
  const one = 'One step of this lesson does not occur in this run'
  expect(words(0)).toBeNull()
  expect(words(1, { stepsLocated: false })).toBeNull()
  expect(words(1)).toBe(`${one}: ${first}.`)
  expect(words(1, { hiddenFrom: 5 })).toBe(`${one}.`)
  expect(words(1, { hiddenFrom: 5, authored: true })).toBe(`${one}: ${first}.`)
  expect(words(2)).toBe(`2 steps of this lesson do not occur in this run: ${first}, ${second}.`)
  expect(words(4)).toBe('4 steps of this lesson do not occur in this run.')
})
