// @slow
import { expect, test } from 'vitest'
import { endingOf } from '../../../../explanation/ending.ts'
import { pairsOf } from '../../../../explanation/operations.ts'
import { faultMapOf, outcomeOf, runWith } from '../../../../many-runs/what-if/fault-map.ts'
import { inputsOfRound } from '../../../../scenario/document/story/case-rounds.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'

// The second store has no cases, so a case that judged differently would give one outcome two colours.
test('a case gives a crash the result that the operations would give it', async () => {
  const document = libraryDocument('stale-cache')
  const inputs = inputsOfRound(document, document.whatIf.rounds[1])
  const map = await faultMapOf(document, inputs, 'crash')
  const [written, derived] = [{}, {}]
  for (const { fault } of map.points.filter(({ toNs }) => toNs <= map.round.toNs)) {
    const run = await runWith(map, fault)
    const outcome = outcomeOf(map, run)
    const name = `${fault.target} at ${fault.time}: ${outcome.case}`
    written[name] = outcome.result
    derived[name] = endingOf({
      run,
      baseline: map.baseline,
      pairs: pairsOf(run, map.baseline),
    }).result
  }
  expect(new Set(Object.values(written))).toEqual(new Set(['ok', 'failed']))
  expect(written).toEqual(derived)
})
