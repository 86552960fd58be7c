import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { Kind } from '../../trace/kinds.ts'

test.each([
  ['eth3', 256],
  ['eth10', 1024],
])('the backoff range on %s stops doubling at %d slots', (network, slots) => {
  const { trace } = trial(libraryDocument('ethernet-under-load'), {
    parameters: { network, runMs: 300 },
  })
  const retries = records(trace, Kind.backoffOpen).map((i) => trace.b(i))
  expect(Math.max(...retries)).toBe(slots)
})
