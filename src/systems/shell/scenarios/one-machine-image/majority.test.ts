import { expect, test } from 'vitest'
import { explainedRun } from '../../../../testing/experiments/experiments.ts'
import { captionAt } from '../../analysis/captions.ts'
import { oneMachineImage } from './document.ts'

test.each([
  ['distributed', 1, false],
  ['network', 3, false],
  ['distributed', 3, true],
])('a %s system set to %i replicas speaks of a majority: %s', async (regime, copies, expected) => {
  const { model } = await explainedRun(oneMachineImage, {
    parameters: { regime, copies, fileServers: 3 },
  })
  const reasons = model.work().decisions.map(({ reason }) => reason)
  const captions = model.events.map((at) => captionAt(model, at + 1))
  for (const texts of [reasons, captions]) expect(texts.join().includes('majority')).toBe(expected)
})
