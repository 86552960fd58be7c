import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'

testReasons('eden-ejects', [
  [
    { k: 1 },
    { failure: 'none' },
    /Checkpoints:/,
    /the checksite must record a checkpoint before the node may reply/,
    statedReason(/the checksite has written the mailbox to its disk/),
  ],
  [
    ['461ms:reboot:H1'],
    { failure: 'none' },
    /A finds only 2 of 3/,
    /no confirmed checkpoint holds m3/,
    /H1 restores the mailbox with m1 and m2/,
  ],
  [['355ms:isolate:B'], {}, /B’s read fails/, /none of its attempts has been confirmed/],
])
