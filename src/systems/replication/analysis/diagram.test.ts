import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { priceOfConsistency } from '../scenarios/price-of-consistency/document.ts'
import { describeLesson } from './diagram.ts'

test.each([
  [{}, [], { stale: false, older: false }],
  [{ w: 2 }, [], { stale: true, older: false }],
  [{}, ['215ms:cut:cable=125', '1050ms:heal:cable'], { stale: false, older: true }],
])('marks the reads that the metrics count: %o %o', (parameters, faults, expected) => {
  const run = trial(priceOfConsistency, { parameters, interventions: faults.map(parseFault) })
  const items = buildLessonModel(run, [describeLesson]).items.all.flatMap(
    (item) => item.repeats ?? [item],
  )
  const marked = (word) => items.filter(({ label }) => label.startsWith(`read ${word}`)).length
  expect({ stale: marked('stale') > 0, older: marked('older') > 0 }).toEqual(expected)
  expect(marked('stale')).toBe(run.summary.metrics.staleReads)
})
