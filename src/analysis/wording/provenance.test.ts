import { expect, test } from 'vitest'
import { categoryOf, provenanceLabel } from './provenance.ts'

test.each([
  [{ tag: 'F', tolerancePercent: 5 }, 'prediction', 'published'],
  [{ tag: '[ABS]', to: 6, tolerancePercent: 0 }, 'prediction', 'published'],
  [{ tag: 'unknown' }, 'prediction', 'recalled'],
  [{ tag: 'M+ †' }, 'calibration', 'recalled'],
  [{ tag: 'V, indirect', calibrated: true }, 'calibration', 'published'],
  [{ tag: '[MEM✓]', tolerancePercent: 0 }, 'analytic', 'recalled'],
  [{ tag: '[DER]' }, 'analytic', 'derived'],
  [{ tag: '[SRC]', calibrated: true }, 'test', 'published'],
  [{ tag: 'S' }, 'test', 'from another simulation'],
  [{ tag: 'X' }, 'test', 'our choice'],
  [{ tag: '[ABS]', category: 'illustration' }, 'illustration', 'published'],
])('%o is classified as %s, %s', (figure, category, label) => {
  expect([categoryOf(figure), provenanceLabel(figure.tag)]).toEqual([category, label])
})
