import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { RULES_FIGURE } from '../../simulation/trace/run-rules.ts'
import { placeProblems } from './place-requirements.ts'
import { slidesOf } from './slides.ts'

test('a stage that moves for rules which have room is rejected', async () => {
  const slides = await slidesOf(libraryDocument('lost-reply'))
  const slide = slides.find(({ runs }) => runs[0].step.figures?.join() === RULES_FIGURE)
  const withShare = (share) => {
    const [run] = slide.runs
    const model = { ...run.model, stage: { ...run.model.stage, share } }
    return { ...slide, runs: [{ ...run, model }] }
  }
  expect(placeProblems([withShare(0.3), withShare(0.3)]).join()).not.toContain('moves')
  expect(placeProblems([withShare(0.3), withShare(0.25)]).join()).toMatch(/the card of \w+ moves/)
})
