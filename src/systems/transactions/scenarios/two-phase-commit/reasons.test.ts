import {
  statedReason,
  stays,
  testReasons,
} from '../../../../testing/experiments/experiment-text.ts'

testReasons(
  'two-phase-commit',
  [
    [
      ['58ms:crash:P1'],
      {},
      /The transaction aborts/,
      /C aborts, because .* no vote has come from P1/,
    ],
    [
      ['58ms:reboot:P1'],
      {},
      /The transaction aborts/,
      /It forgets the transaction/,
      /P1 votes NO, because it has no record/,
      /P1 has voted NO/,
    ],
    [
      ['58ms:isolate:P3'],
      {},
      /The transaction aborts/,
      /P3 aborts alone, because PREPARE has not come/,
    ],
    [
      ['79ms:crash:P2'],
      {},
      /The transaction commits, but P2 stays in doubt/,
      /C commits, because every participant/,
      /COMMIT from C does not reach P2/,
    ],
    [
      ['79ms:crash:C'],
      {},
      /The transaction blocks: P1, P2 and P3 stay in doubt/,
      statedReason(/P3 asks for the decision, because .* may not decide alone/),
    ],
    [
      ['79ms:crash:C', '600ms:reboot:C'],
      {},
      /The transaction aborts/,
      /C restarts/,
      /C presumes abort, because its log has no COMMIT/,
    ],
    [
      ['96.3ms:crash:C', '1.1s:reboot:C'],
      { fanOut: 'parallel' },
      /^The transaction commits, but P2 and P3 learn the outcome late$/,
    ],
    [
      ['79ms:crash:P2', '900ms:reboot:P2'],
      {},
      /The transaction commits, but P2 learns the outcome late/,
      /P2 restarts/,
      statedReason(/P2 commits, because it learns/),
      statedReason(/P2 is in doubt again, because its log has PREPARED/),
    ],
    [
      ['79ms:crash:P2', '700ms:crash:C'],
      {},
      /The transaction commits, but P2 stays in doubt/,
      /every participant has voted YES/,
    ],
    [['200ms:crash:P2'], {}, stays(/^The transaction commits$/), /comes before your change/],
    [{ forceMs: 30 }, {}, /Time from PREPARE to the commit point:/, /force 7 records/],
  ],
  { fanOut: 'parallel' },
)
