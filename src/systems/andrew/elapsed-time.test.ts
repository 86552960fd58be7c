// @slow
import { expect, test } from 'vitest'
import { nowAt } from '../../analysis/lesson/now.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { slidesOf } from '../../testing/library/slides.ts'

test('the elapsed time grows between calls, and stops when the benchmark ends', async () => {
  const slides = await slidesOf(libraryDocument('andrew-or-nfs'))
  const { runs } = slides.find(({ name }) => name === 'benchmark')
  expect(runs).toHaveLength(2)
  for (const { model, step } of runs) {
    const elapsedAfter = (seconds) => {
      const time = step.first.time + seconds * 1e9
      const { rows } = model.figures.get('server-time')(nowAt(model.trace.firstAt(time), time))
      return rows[0].parts[0].value
    }
    const total = (step.to.time - step.first.time) / 1e9
    expect([-1, 7, 21, 100].map(elapsedAfter)).toEqual([0, 7, 21, total])
  }
})
