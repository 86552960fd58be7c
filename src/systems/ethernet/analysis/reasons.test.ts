import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

testReasons('ethernet-under-load', [
  [
    { turnaroundMicros: 200 },
    { frameBytes: 512, runMs: 300, stations: 2, turnaroundMicros: 0 },
    'load: done',
    statedReason(/loses hardly any time in contention, because \d+ of \d+ attempts collide/),
  ],
])

testReasons('ethernet-collision', [
  [
    { cableMetres: 100 },
    {},
    'S1 frame 1: done',
    statedReason(/S1 completes its frame, because on attempt \d it hears no collision/),
  ],
])

// S1’s frame of 64 bytes passes S3 from about 106 µs to 164 µs.
test.each([
  [110, 'carrier sense finds another station’s signal on the cable'],
  [160, 'carrier sense finds another station’s signal on the cable'],
  [168, 'the cable must first be quiet for the gap between frames'],
])('a station that wants to send at %i µs waits, because %s', async (micros, reason) => {
  const { decisions } = await readExperiment(
    libraryDocument('ethernet-collision'),
    ['100us:call:S1:send S2 64', `${micros}us:call:S3:send S2 64`],
    { parameters: { byHand: 'on', stations: 3, cableMetres: 1400 } },
  )
  expect(decisions()).toContain(`S3 waits to send, because ${reason}`)
})
