// @slow
import { expect, test } from 'vitest'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { document } from './document.ts'

const byHand = (calls, values = {}) =>
  readExperiment(document, calls, { parameters: { byHand: 'on', ...values } })

const SPLIT = [
  '1ms:call:C1:write 9',
  '25ms:isolate:S1,C2',
  '100ms:call:C1:write 4',
  '200ms:call:C2:read',
]

test.each([
  ['local', 'C2 reads the stale x = 9', 'without asking the backup'],
  ['forwarded', 'C2’s read is not answered', 'S1 forwards the read to S2'],
])('an old primary is asked for a %s read', async (reads, headline, reason) => {
  const { title, causes } = await byHand(SPLIT, { reads })
  expect(title).toContain(headline)
  expect(causes).toContain(reason)
})

test('a lower value that was written later is not stale', async () => {
  expect((await byHand(SPLIT.toSpliced(1, 1))).title).toBe('C2 reads x = 4 from S1')
})

test.each([
  ['asynchronous', ['10ms:crash:S1'], 'C2 reads the stale x = 0 from S2'],
  ['asynchronous', [], 'C2 reads x = 1 from S1'],
  ['synchronous', ['10ms:crash:S1'], 'C2 reads x = 1 from S2'],
])('%s replication after a lost FORWARD and %j', async (replication, faults, headline) => {
  const calls = ['1ms:call:C1:write 1', '1ms:lose:S1/forward.1', ...faults, '100ms:call:C2:read']
  expect((await byHand(calls, { replication })).title).toContain(headline)
})
