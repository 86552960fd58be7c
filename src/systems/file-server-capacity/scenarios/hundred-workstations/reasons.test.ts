// @slow
import {
  statedReason,
  stays,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'

testReasons('hundred-workstations', [
  [{ workstations: 80 }, { seconds: 9 }, /Requests per second:/, /80 workstations queue/],
  [
    ['374ms:isolate:W6'],
    { seconds: 15 },
    /W6’s request fails/,
    /gets no data, because F1 does not answer/,
  ],
  [
    ['0ms:lose:W6.user/send1/REPLY.1'],
    { seconds: 9 },
    /W6’s request is answered/,
    /F1 resends its stored reply/,
  ],
  [
    ['14s:crash:W1'],
    { seconds: 9, serverSpeedup: 2, workstations: 40 },
    stays(/^W1 crashes$/),
    statedReason(/stops making requests/),
  ],
  [
    { serverSpeedup: 1 },
    { seconds: 9, serverSpeedup: 2, workstations: 10 },
    /Response time:/,
    statedReason(/10 workstations queue/),
  ],
  [
    ['11s:isolate:W6'],
    { seconds: 9 },
    /W6’s request waits/,
    /W6 keeps waiting, because its timeout of 5 s/,
  ],
])
