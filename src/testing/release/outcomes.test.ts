// Runs by hand and checks end as they did in each release.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../registry/catalogue.ts'
import { memoize } from '../harness/memoize.ts'
import { corpus } from './corpus.ts'
import { outcomeOf } from './outcome.ts'

/** Several releases have recorded the same commands. */
const cachedOutcome = memoize(outcomeOf)

test.for(corpus('outcomes').map((each) => [each.argv.join(' '), each.release, each]))(
  'sim %s ends as in %s',
  async ([, , { scenario, revision, argv, status, violated, operations = [] }]) => {
    const today = await cachedOutcome(argv)
    expect(today.status === 2, 'whether the command is refused').toBe(status === 2)
    if (scenario && libraryDocument(scenario).revision > revision) return
    expect(today).toMatchObject({ status, violated })
    expect(today.operations ?? []).toHaveLength(operations.length)
    for (const { result, ...operation } of operations) {
      // The reason for a failure or a wait is prose, which may be reworded.
      const kept = operation.state === 'done' ? { ...operation, result } : operation
      expect(today.operations).toContainEqual(expect.objectContaining(kept))
    }
  },
)
