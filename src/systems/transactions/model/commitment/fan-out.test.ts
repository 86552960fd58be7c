import { expect, test } from 'vitest'
import { runVariant } from '../../../../testing/library/variant.ts'

const run = (fanOut, variant) =>
  runVariant('two-phase-commit', {
    ...variant,
    overrides: { args: { 'commit-coordinator': { fanOut } } },
  })

test('parallel calls overlap the forces of eight participants, with the same messages', () => {
  const [sequential, parallel] = ['sequential', 'parallel'].map(
    (fanOut) => run(fanOut, { parameters: { participants: 8 } }).metrics,
  )
  expect(parallel).toMatchObject({
    messagesSent: 32,
    forcedWrites: 17,
    participantState: 'committed',
  })
  expect(parallel.commitMs).toBeLessThan(sequential.commitMs / 2)
})

test.each(['C', 'P1', 'P3'])('with parallel calls, a crash of %s violates no invariant', (host) => {
  for (const noVotes of [0, 1])
    for (let ms = 56; ms < 125; ms += 4) {
      const faults = [`${ms}ms:crash:${host}`, `${ms + 1000}ms:reboot:${host}`]
      const { violations, metrics } = run('parallel', { parameters: { noVotes }, faults })
      expect(violations).toEqual([])
      expect(metrics.participantState).not.toBe('in-doubt')
    }
})
