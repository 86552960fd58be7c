import { statedReason, testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons('rpc-stubs', [
  [{ conversion: 'off' }, {}, 'A call: done', /S reads 1 as 16777216/],
  [{ aliased: 'yes' }, {}, 'A call: done', /two separate copies/],
  [{ passing: 'reference' }, {}, 'A call: failed', /means nothing on another machine/],
  [['21ms:reboot:S'], {}, 'A call: failed, fails: stale binding', /binding dates from before/],
  [{ calleeMs: 700 }, {}, 'A call: done', statedReason(/the server may have crashed/)],
  [{ calleeMs: 20 }, {}, 'A call: done', /time in its stubs and procedure/],
  [{ argumentBytes: 2000 }, {}, 'A call: done', /the call needs ([3-9]|10) packets/],
  [['1229920ns:reboot:S'], {}, 'A call: done', statedReason(/binding is still valid/)],
])

testReasons('three-dialects', [
  [{ portCache: 'off' }, { dialect: 'amoeba' }, 'A1 call 2: done', /those that locate the server/],
  [
    ['0ms:lose:V1.client/send1/REPLY.1', '0ms:lose:V1.client/send1/SEND.2'],
    { dialect: 'v' },
    'V1 call: done, executed once',
    /V2 resends its stored reply/,
  ],
  [
    { moveAfter: 1 },
    { dialect: 'amoeba' },
    'A1 call 2: done',
    statedReason(/those that locate the server/),
  ],
])

testReasons('three-dialects', [
  [
    ['20ms:crash:V2', '40ms:reboot:V2'],
    { dialect: 'v' },
    /call 2 fails/,
    /the call’s binding dates from before the crash/,
  ],
])
