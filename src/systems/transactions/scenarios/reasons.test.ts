// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import {
  readExperiment,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

const THREE_PHASE = { variant: 'three-phase', participants: 2, fanOut: 'parallel' }
const PARALLEL = { fanOut: 'parallel' }
const SMOOTH = { failure: 'none' }

testReasons('commit-bill', [
  [
    ['843.031873ms:reboot:P2'],
    { ...PARALLEL, participants: 2, variant: 'presumed-commit' },
    /The transaction commits, but P2 learns the outcome late/,
    /C presumes commit, because it has no record/s,
  ],
  [['808ms:crash:C'], {}, /aborts, but P1 and P2 stay in doubt/, /may not decide alone/],
  [['855ms:cut:cable=185'], {}, /in doubt/, /may not decide alone/],
  [['890ms:crash:P3'], {}, /commits, but P3 stays in doubt/, /C commits/],
  [
    ['840ms:reboot:P1'],
    {},
    stays(/commits/),
    /stays in doubt, because its log has PREPARED.*P1 asks for the decision/s,
  ],
  [
    ['100ms:crash:C'],
    {},
    /^C crashes before its transaction$/,
    /The processes on it die with the machine/,
  ],
  [['859ms:crash:C'], THREE_PHASE, /commits/, /even without the coordinator/],
  [
    ['859ms:crash:C', '861ms:crash:P2'],
    THREE_PHASE,
    /blocks/,
    /too few participants answer to form a quorum/,
  ],
  [
    { variant: 'presumed-commit' },
    {},
    /Protocol messages:/,
    /force 5 records/,
    statedReason(/no forced write and no ACK/),
  ],
  [
    [
      '844ms:lose:C.coordinator-call3/send1/REPLY.1',
      '845ms:lose:C.coordinator-call3/send1/REPLY.2',
    ],
    THREE_PHASE,
    /commits/,
    /(ACK from P1 to C is lost.*){2}/s,
  ],
])

testReasons('two-phase-commit', [
  [
    ['77ms:lose:C.coordinator-call3/send1/REPLY.1', '80ms:crash:C'],
    PARALLEL,
    /blocks/,
    /C crashes.*may not decide alone/s,
  ],
  [
    ['78.5ms:reboot:P1'],
    PARALLEL,
    /commits/,
    /its log has PREPARED but no decision/,
    statedReason(/P1 commits, because it learns/),
  ],
  [
    ['79ms:crash:P2', '900ms:reboot:P2'],
    PARALLEL,
    /commits/,
    /P2 asks for the decision/,
    statedReason(/P2 asks for the decision.*P2 commits/s),
  ],
  [{ forceMs: 30 }, PARALLEL, /Time from PREPARE to the commit point:/, /finishes only now/],
])

testReasons('intentions-list', [
  [
    { entries: 4 },
    { cutAfter: 0 },
    /Entries applied: 2 → 4/,
    /every list entry, commit flag and account/,
  ],
  [
    ['1.508854848s:crash:A'],
    { cutAfter: 0 },
    'Client transfer: done, committed',
    statedReason(/F commits/),
  ],
  [
    ['1.5s:lose:A.client/send4/REPLY.1'],
    { cutAfter: 0 },
    /transfer completes/,
    /Client resends COMMIT,/,
  ],
  [
    ['1.4s:lose:A.client/send4/SEND.1', '1.5s:lose:A.client/send4/SEND.2'],
    { cutAfter: 0 },
    /The transfer completes/,
    /(COMMIT from Client to F is lost.*){2}/s,
  ],
  [
    ['1100ms:reboot:A'],
    {},
    /^Client’s transfer and one other operation do not take place$/,
    /^Client crashes and restarts/m,
  ],
])

testReasons('half-done-work', [
  [
    ['150ms:lose:C.client/send6/REPLY.1'],
    { armAt: 'second', atomic: 'off', failAtMs: 0, writePolicy: 'back' },
    /whole transfer/,
    /F resends its stored reply/,
  ],
  [['157ms:isolate:F'], { failAtMs: 0 }, /C cannot read the accounts/, /gives up the audit/],
  [
    { failAtMs: 85 },
    { failAtMs: 0, atomic: 'off', writePolicy: 'back' },
    /stay in the cache/,
    /only at the next flush/,
  ],
])

testReasons('nested-transactions', [
  [
    PARALLEL,
    { ...SMOOTH, end: 'abort' },
    /The trip ends without a booking/,
    /at all sites at once/,
  ],
  [
    ['719ms:isolate:A'],
    PARALLEL,
    /without a booking/,
    /a failed child has no alternative/,
    statedReason(/no vote has come from A/),
  ],
  [{ children: 'parallel' }, SMOOTH, /Time for a trip:/, /the bookings in parallel/],
  [['963ms:crash:W'], {}, /commits, but C and D stay in doubt/, /may not decide alone/],
  [
    ['171.684924ms:crash:A'],
    { ...SMOOTH, end: 'abort' },
    stays(/without a booking/),
    /W gives up on ABORT/,
    statedReason(/traveller cancels/),
  ],
  [
    ['91.559332ms:reboot:C'],
    SMOOTH,
    stays(/The trip is booked in one attempt/),
    statedReason(/W commits/),
  ],
  [['70ms:crash:B'], SMOOTH, /booked in one attempt/, /its parent can try another/],
  [
    { nesting: 'off' },
    {},
    /booked in 2 attempts/,
    /cannot survive the failure of its booking at B/,
  ],
  [{ clients: 2 }, {}, /Subtransactions aborted:/, statedReason(/other than an ancestor/)],
])

testReasons('sweep-after-crash', [
  [
    ['47ms:lose:W.editor/send4/REPLY.1'],
    { cleanup: 'off' },
    stays(/still holds 5 resources/),
    /W resends LOCK/,
  ],
  [
    { failure: 'partition' },
    {},
    stays(/aborts, and all its resources are released/),
    /no YES has come from B/,
    statedReason(/A aborts.*does not answer the probe/),
  ],
  [
    { coordinator: 'moved' },
    SMOOTH,
    /Fewest commit messages on a link: 4 → 2/,
    statedReason(/every server with recoverable state has voted YES/),
  ],
  [
    { cleanup: 'off' },
    {},
    /still holds 5 resources/,
    /until they are told to.*W crashes. It leaves the servers waiting/s,
  ],
  [{ detectionSeconds: 3 }, {}, /From the failure to the last release:/, /every 3 s/],
  [
    { failure: 'program' },
    {},
    stays(/aborts, and all its resources are released/),
    /owns the transaction has ended/,
  ],
  [['512ms:crash:W'], SMOOTH, /still holds 2 resources/, /after voting YES it may not abort/],
  [['250ms:reboot:A'], SMOOTH, /aborts/, /no vote to commit has come from A/],
  [{ servers: 3 }, SMOOTH, /Forced writes:/, statedReason(/votes VOLATILE.*nothing to log/)],
])

test('a fault is not explained by the usual costs', async () => {
  const { causes } = await readExperiment(libraryDocument('intentions-list'), ['1.51s:crash:A'], {
    parameters: { cutAfter: 0 },
  })
  expect(causes).not.toContain('disk accesses')
})
