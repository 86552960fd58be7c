// @slow
import { expect, test } from 'vitest'
import { statedReason, testReasons } from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

const GROUP = { letters: 2, lossPercent: 0, replicas: 4 }
const CRASH = { ...GROUP, happens: 'sequencer-crashes' }

testReasons('token-site', [
  [
    ['25ms:reboot:R4'],
    { sites: 4, lossPercent: 0 },
    /^Every survivor delivers A1 in order$/,
    /R4’s multicast D1.* not take place/,
    /for good.*forms a new ring of 3/s,
  ],
  [
    ['25ms:crash:R2'],
    { lossPercent: 0 },
    /Every member delivers B1 in order/,
    /ring of 4.*majority/,
  ],
  [
    ['25ms:crash:R3', '26ms:crash:R2'],
    { sites: 4, lossPercent: 0 },
    /fail|stops/,
    /majority of the sites/,
  ],
  [
    { letters: 19 },
    { lossPercent: 0 },
    /Frames per multicast, including overhead:/,
    /^(?=.{1,520}$).*2 sites now hold it/s,
  ],
])

testReasons('ordered-multicast', [
  [['41ms:crash:R1'], GROUP, /new view|Every survivor delivers/, /becomes the new sequencer/],
  [
    ['40ms:cut:cable=65'],
    GROUP,
    /R1 never delivers A2/,
    /R3 becomes the new sequencer.*R1 leaves/s,
  ],
  [
    ['59ms:isolate:R4'],
    { ...CRASH, resilience: 1 },
    /3 of 5 multicasts fail|group stops/,
    /R4 leaves the group, because .* nobody else has voted/,
  ],
  [
    ['614.09457ms:lose:R4.member/reset65/VOTE.1'],
    CRASH,
    /Every survivor delivers A2 in order/,
    statedReason(/a majority, 3 of 4 members, has voted/),
  ],
])

testReasons('ordered-multicast', [
  [
    ['20.483111ms:lose:R2.member/letter1/REQUEST.1'],
    { letters: 2, lossPercent: 0, replicas: 4 },
    /Every member delivers A1 in order, but after the later B2/,
  ],
])

test('a site that has left the group is no longer drawn in the ring', async () => {
  const { row, warnings } = await readScreen('token-site', ['300ms:crash:R4'], {
    happens: 'token-site-crashes',
    letters: 2,
    lossPercent: 0,
    sites: 4,
  })
  expect(row('R2', 'Membership')).toEqual(['left the group'])
  expect(row('R2', 'Successor').at(-1)).toBe('')
  expect(warnings).toContain('R2 has not finished the multicast of B1. R2 left the group')
})
