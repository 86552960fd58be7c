import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { explainedOnce } from '../../../testing/experiments/experiments.ts'
import { ENTRIES } from './legend.tsx'
import { Sketch } from './sketch.ts'
import { TONES } from './tones.ts'

test('the legend draws “in doubt” in the colours that the Diagram gives it', async () => {
  const { model } = await explainedOnce(libraryDocument('two-phase-commit'), { interventions: [] })
  const { tone } = model.unfolded.all.find(({ label }) => label === 'in doubt')
  const entries = Object.values(ENTRIES).map((draw) => {
    const sketch = new Sketch(88, 28)
    draw(sketch)
    return JSON.stringify(sketch.shapes)
  })
  expect(entries.filter((shapes) => shapes.includes('in doubt'))).toEqual([
    expect.stringContaining(TONES[tone].fill),
  ])
})
