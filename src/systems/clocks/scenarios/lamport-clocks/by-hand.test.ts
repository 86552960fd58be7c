import { expect, test } from 'vitest'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { document } from './document.ts'

test.each([
  ['logical', ['5', '7']],
  ['vector', ['[5, 0, 0]', '[5, 5, 0]']],
])('%s clocks start at the values of an exercise', async (clock, stamps) => {
  const { operations } = await readExperiment(
    document,
    ['1ms:call:P1:send P2', '20ms:call:P2:local'],
    {
      parameters: { byHand: 'on', start: '4,3', clock },
    },
  )
  expect(operations.map((each) => each.split('done, ')[1])).toEqual(stamps)
})
