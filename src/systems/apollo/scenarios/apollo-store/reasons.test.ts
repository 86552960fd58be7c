import { statedReason, testReasons } from '../../../../testing/experiments/experiment-text.ts'

testReasons('apollo-store', [
  [['19ms:reboot:C'], {}, /A’s scan fails/, /only the object’s home node can serve it/],
  [
    ['684.625013ms:reboot:B', '684.625013ms:reboot:C'],
    {},
    'A update: failed, fails',
    statedReason(/the process that it called on C is gone/),
  ],
  [
    ['650ms:crash:A'],
    {},
    'B update: failed, fails: still locked',
    statedReason(/C refuses B’s lock, because A holds a conflicting write lock/),
  ],
  [
    ['684625013ns:isolate:A'],
    {},
    /A’s update fails, although the home node has stored it/,
    /only the object’s home node can serve it, but C does not answer/,
    statedReason(/C accepts the page/),
  ],
])
