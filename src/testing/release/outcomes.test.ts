// @slow
// Runs by hand, checks and challenges end as they did in each release.
import { expect, test } from 'vitest'
import { judgeAttempt } from '../../many-runs/search/attempt.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { memoize } from '../harness/memoize.ts'
import { corpus, filesBehind } from './corpus.ts'
import { outcomeOf } from './outcome.ts'
import { openFile } from './sections.ts'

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

test.for(corpus('challenges'))(
  'the challenge $challenge in the file $file of $release keeps its conditions',
  (entry) => {
    const { file, challenge: id, attempts } = entry
    for (const document of filesBehind(entry, file).map(openFile)) {
      const challenge = document.challenges.find((each) => each.id === id)
      const isRevised = libraryDocument(file).revision > document.revision
      for (const { inputs, verdict } of attempts) {
        const sentences = { conditions: verdict.conditions.map(({ says }) => ({ says })) }
        const today = judgeAttempt({ document, challenge, inputs })
        expect(today).toMatchObject(isRevised ? sentences : verdict)
      }
    }
  },
)
