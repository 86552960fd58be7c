import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

testReasons(
  'ethernet-collision',
  [
    [['8us:isolate:S1'], {}, /sent, but never received/, /without acknowledgements/],
    [['21.65us:isolate:S1'], {}, /never received/, /can still collide.*blocks only reception/],
    [
      ['8us:cut:cable=1250'],
      {},
      /undetected collision/,
      /the cut in the cable kept the other signal/,
    ],
    [
      ['60us:cut:cable=7000'],
      { cableMetres: 8000 },
      'undetected collision',
      statedReason(/S1 .*before the other signal could reach it/),
    ],
    [{ backoff: 'off' }, {}, /dropped after 16 attempts/, /waits equally long.*abandons/s],
    [{ cableMetres: 9000 }, {}, /undetected collision/, /before the other signal could reach it/],
    [
      ['0ms:pin:S1=0', '0ms:pin:S2=0'],
      {},
      /gets through on attempt [3-9]/,
      /has collided 2 times/,
      statedReason(/backs off 0 slots/),
    ],
    [
      ['24.85us:isolate:S1'],
      { backoff: 'off' },
      stays(/S1’s frame is dropped after 16 attempts/),
      statedReason(/can still collide.*blocks only reception/),
    ],
    [
      ['24.85us:reboot:S1'],
      { backoff: 'off' },
      /S1’s frame is lost in the crash/,
      /held the only copy/,
    ],
    [
      ['86.403us:isolate:S2'],
      { cableMetres: 6652 },
      /never received/,
      /cannot know that S1 missed the frame/s,
    ],
  ],
  {},
  { outcomes: [] },
)

test.each([
  [4800, 2],
  [4850, 3],
  [5650, 3],
])('on %i m, backoffs of 0 and 1 slots lead to attempt %i', async (cableMetres, attempt) => {
  const calls = ['0ms:pin:S1=0', '0ms:pin:S2=1', '0ms:call:S1:send S2', '0ms:call:S2:send S1']
  const { operations } = await readExperiment(libraryDocument('ethernet-collision'), calls, {
    parameters: { byHand: 'on', cableMetres },
  })
  expect(operations).toContain(`S2 send S1: done, arrives at attempt ${attempt}`)
})
