import { expect, test } from 'vitest'
import { parseFault } from '../../search/mutants.ts'
import { figureOf } from '../../testing/lesson-run.ts'
import { told } from '../../testing/told.ts'
import { trial } from '../../testing/trial.ts'
import { document as causal } from './scenarios/causal-multicast/document.ts'
import { document as clocks } from './scenarios/clock-synchronization/document.ts'
import { document as lamport } from './scenarios/lamport-clocks/document.ts'

const byHand = (values) => ({ parameters: { byHand: 'on', ...values } })
const DIAGRAM = ['1ms:call:P1:local', '2ms:call:P1:send P2', '20ms:call:P2:send P3']

test.each([
  [
    {},
    ['1', '2', '4'],
    /P3 stamps the receipt with 5, because it takes the maximum of its own 0 and the message’s 4/,
  ],
  [
    { clock: 'vector', processes: '4' },
    ['[1, 0, 0, 0]', '[2, 0, 0, 0]', '[2, 2, 0, 0]'],
    /P3 stamps the receipt with \[2, 2, 1, 0\]/,
  ],
])('a given diagram gets its timestamps under %j', async (values, stamps, reason) => {
  const { operations, causes } = await told(lamport, DIAGRAM, byHand(values))
  expect(operations.map((each) => each.split(': done, ')[1])).toEqual(stamps)
  expect(causes).toMatch(reason)
})

test('a multicast that is sent before an answer arrives is concurrent with it', async () => {
  const calls = ['1ms:call:P1:multicast X', '10ms:call:P2:multicast Y', '11ms:call:P1:multicast Z']
  const { operations } = await told(causal, calls, byHand({}))
  expect(operations).toEqual([
    'P1 multicast X: done, [1, 0, 0]',
    'P2 multicast Y: done, [1, 1, 0]',
    'P1 multicast Z: done, [2, 0, 0]',
  ])
  const overtaken = await told(
    causal,
    ['0ns:delay:P1/post.1@P3=30ms', ...calls.slice(0, 2)],
    byHand({}),
  )
  expect(overtaken.causes).toMatch(/P3 holds back “Y.*it expects another message first/)
})

test.each([
  ['ntp', '500 10 10', 'done, clock is correct'],
  ['ntp', '-500 17 3', 'done, clock is 7 ms ahead'],
  ['cristian', '30 5 15', 'done, clock is 1 ms behind'],
  ['copy', '0 5 15', 'done, clock is 15 ms behind'],
  ['ntp', '0 30 30', 'failed, reply discarded'],
])('under %s, synchronize %s is %s', async (method, args, fate) => {
  const { operations } = await told(clocks, [`1ms:call:C2:synchronize ${args}`], byHand({ method }))
  expect(operations).toEqual([`C2 synchronize ${args}: ${fate}`])
})

test.each([
  ['synchronize', 17, 3],
  ['synchronize 0 400 400', 400, 400],
  ['synchronize 0 999 1', 999, 1],
])(
  'on a slow way out, %s takes %i and %i ms, and T2 and T3 stay apart',
  async (call, out, back) => {
    const interventions = [parseFault(`1ms:call:C1:${call}`)]
    const run = trial(clocks, { ...byHand({ path: 'slow-request' }), interventions })
    const { from, to, events, messages } = (await figureOf(run, 'exchange'))()
    expect(messages.map(({ label }) => label)).toEqual([
      `request, ${out} ms`,
      `reply, ${back} ms`,
      '8 ms',
    ])
    expect((events[2].at - events[1].at) / (to - from)).toBeGreaterThan(0.15)
  },
)

test('paths that the user makes too slow break an assumption, also beside the workload', () => {
  const interventions = [parseFault('1ms:call:C1:synchronize 0 10 855')]
  expect(trial(clocks, { interventions }).summary.violations).toEqual([])
})
