// @slow
import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'

testReasons(
  'file-server-cache',
  [
    [
      { writes: 'delayed' },
      {},
      /acknowledged write is lost/,
      /before the block is on disk.*loses 17 dirty blocks/s,
    ],
    [
      ['3s:reboot:F'],
      { power: 'stays' },
      /C1’s read is answered/,
      /loses no data.*not in its cache/s,
    ],
    [['8.8s:isolate:S'], {}, /S cannot tell whether its write took effect/, /F does not answer/],
    [
      { localityPercent: 40 },
      {},
      /Mean read time:/,
      /^(?!.*write).*must read the block from its disk/s,
      statedReason(/the block is not in its cache/),
    ],
  ],
  { clients: 1 },
)
