// @slow
import { expect, test } from 'vitest'
import { statedReason, testReasons } from '../../../testing/experiments/experiment-text.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'

testReasons('late-is-lost', [
  [['700ms:isolate:A'], { lossPercent: 0 }, /B shows no video from frame \d+ on/],
  [
    ['0ms:lose:A.camera/frame9/DATA.1'],
    { lossPercent: 0 },
    /skips frame 9/,
    /neither resends nor waits/,
  ],
  [
    ['0ms:lose:A.camera/frame9/DATA.1'],
    { lossPercent: 0, compressionRatio: 10, network: 'fddi' },
    /skips frame 9, and garbles 1 frame built on it/,
    /neither resends nor waits/,
  ],
])

testReasons('stream-from-disk', [
  [
    ['500ms:reboot:F'],
    { streams: 1 },
    /stops for good/,
    statedReason(/F stops serving its streams/),
  ],
  [['500ms:crash:F'], { streams: 1 }, /stops for good/, /server process .* is gone/],
  [{ streams: 20 }, {}, /Streams admitted:/, /each block, which plays for 350 ms/],
])

test('a crash of the server is not blamed on the network', async () => {
  const { warnings } = await readScreen('stream-from-disk', ['340ms:crash:F'])
  expect(warnings).toContain('F crashed during the film.')
})
