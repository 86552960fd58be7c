// @slow
import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'

testReasons(
  'coordinator-in-doubt',
  [
    [['181ms:crash:B'], {}, /^B crashes before its read$/, /^B crashes/m],
    [
      ['180ms:crash:C'],
      { crashPoint: 'never' },
      'A read: waiting, a reply',
      /may not decide alone/,
    ],
    [['225ms:isolate:B'], {}, 'B read: failed, fails', /B gives up on READ/],
    [['600ms:crash:B'], {}, 'A read: done, reads 0', /P2 makes B wait, because x is locked/],
  ],
  { fanOut: 'parallel' },
)

testReasons('coordinator-in-doubt', [
  [
    { rebootMs: 30000 },
    { fanOut: 'parallel' },
    /Longest time in doubt/,
    statedReason(/has waited in doubt, because after voting YES it may not decide alone/),
  ],
])
