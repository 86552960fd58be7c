// @slow
import { expect, test } from 'vitest'
import { runVariant } from '../../../../testing/library/variant.ts'

const run = (fanOut, { parameters, faults }) =>
  runVariant('two-phase-commit', { faults, parameters: { ...parameters, fanOut } })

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

test.each([1, 3, 8])(
  'with %i parallel calls, the scripted failures still hit P1’s vote',
  (participants) => {
    const after = (happens) => run('parallel', { parameters: { participants, happens } })
    expect(after('participant-crashes').metrics.participantState).toBe('in-doubt-then-committed')
    expect(after('vote-lost').metrics.messagesSent).toBe(4 * participants + 2)
  },
)

test.each([
  ['first-vote', 'aborted', true],
  ['after-votes', 'aborted', true],
  ['after-force', 'committed', true],
  ['after-one-decision', 'committed', false],
])('with parallel calls, the crash point %s is %s', (crashPoint, decisionState, blocks) => {
  const parameters = { fanOut: 'parallel', participant: 'cooperative', crashPoint }
  const { metrics, violations } = runVariant('coordinator-in-doubt', { parameters })
  expect([violations, metrics.decisionState, metrics.inDoubtMs > 5000]).toEqual([
    [],
    decisionState,
    blocks,
  ])
})
