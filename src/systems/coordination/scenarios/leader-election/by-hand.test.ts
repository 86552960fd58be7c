// @slow
import { expect, test } from 'vitest'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { playSandbox } from '../../../../testing/sandbox/play-sandbox.ts'
import { columnAfter } from '../../../../testing/sandbox/sandbox-column.ts'
import { document } from './document.ts'

test('of eight processes, P7 wins when P5 notices that P8 has crashed', async () => {
  const parameters = { byHand: 'on', processes: '8' }
  const { title, causes } = await readExperiment(document, ['1ms:crash:P8', '2ms:call:P5:elect'], {
    parameters,
  })
  expect(title).toBe('P7 wins the election')
  expect(causes).toMatch(/P7 wins, because no higher process has answered/)
})

test.each([
  ['bully', 'P3', 40],
  ['bully', 'P3', 5],
  ['bully', 'P3', 13],
  ['bully', 'P2', 40],
  ['ring', 'P2', 40],
  ['ring', 'P3', 40],
])('%s: %s holds an election when it restarts at %i ms', (algorithm, name, ms) => {
  const crash = algorithm === 'bully' ? '1ms' : '39ms'
  const { metrics, violations } = runVariant('leader-election', {
    parameters: { algorithm, byHand: 'on', processes: '3' },
    faults: [`${crash}:crash:${name}`, '2ms:call:P1:elect', `${ms}ms:reboot:${name}`],
  })
  expect([metrics.winner, violations]).toEqual(['P3', []])
})

test.each([
  [
    ['0ms:call:P1:elect', '3.3ms:isolate:P2', '3.3ms:call:P2:elect'],
    ['P5 was elected', 'P2 wins its own election'],
  ],
  [
    ['0ms:isolate:P2', '0ms:call:P2:elect', '1ms:call:P1:elect'],
    ['P2 and P5 win', 'P2 and P5 win'],
  ],
])(
  'a process that is cut off has the result of its own election after %j',
  async (actions, rows) => {
    expect((await playSandbox(document, actions)).rows).toEqual(rows)
  },
)

test('a ring that has lost a message says so, until the highest process wins', async () => {
  const [steps, ring] = [['isolate:P5; P5:elect', 'heal:cable'], { algorithm: 'ring' }]
  expect(await columnAfter(document, steps, ring)).toContain('[Start again]')
  expect(await columnAfter(document, [...steps, 'P5:elect'], ring)).not.toContain('[Start again]')
})
