import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { ethernetCollision } from './document.ts'

test.each([
  [
    '8us:cut:cable=1250',
    /The cut hides a collision/,
    'lost in an undetected collision',
    'never received',
  ],
  ['19us:cut:cable=1250', /No frame crosses the cut/, 'never received', 'never received'],
  ['19us:isolate:S1', /the partition keeps it/, 'never received', 'never received'],
  ['19us:crash:S1', /station that has crashed/, 'lost in the crash', 'never received'],
  ['19us:reboot:S1', /restart erases a frame/, 'lost in the crash', 'arrives'],
  ['0us:lose:S1/frame1', /its sender does not notice/, 'never received', 'arrives'],
  ['200us:cut:cable=1250', /^No operation’s result changes$/, 'arrives', 'arrives'],
])(
  'the heading after %s agrees with the fates of both frames',
  async (fault, heading, ...fates) => {
    const { title, operations } = await readExperiment(ethernetCollision, [fault])
    expect(title).toMatch(heading)
    expect(operations).toEqual(fates.map((fate) => expect.stringContaining(fate)))
  },
)

test('a frame that follows another’s tail does not damage it, although delays are rounded', () => {
  const parameters = { cableMetres: 2450, stations: 4, network: 'eth3' }
  expect(trial(ethernetCollision, { seed: 9491, parameters }).summary).toMatchObject({
    violations: [],
    metrics: { silentLosses: 0 },
  })
})

test('a station that crashes in the instant at which it begins to send damages no frame', () => {
  const restarts = ['S2', 'S1', 'S1'].map((station) => `925.855345ms:reboot:${station}`)
  const { summary } = trial(ethernetCollision, {
    seed: 4501,
    parameters: { stations: 4, start: 'random' },
    interventions: ['0ns:crash:S2', '0ns:crash:S1', ...restarts].map(parseFault),
  })
  expect(summary).toMatchObject({ violations: [], metrics: { silentLosses: 0 } })
})
