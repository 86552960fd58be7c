import { every } from '../../../../scenario/document/authoring/case-parts.ts'
import { decision } from '../../../../scenario/document/authoring/rule-parts.ts'
import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  follows,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const decay = (ms: number, disk: number): Intervention => ({
  ...fault(ms, 'decay', `S/disk${disk}`),
  amount: 1,
})
/** The disk's next write goes wrong, and the disk does not report it. */
const spoil = (disk: number): Intervention => fault(290, 'tear', `S/disk${disk}`)
const crash = (ms: number): Intervention => fault(ms, 'crash', 'S')
const reboot = (ms: number): Intervention => fault(ms, 'reboot', 'S')
const run = (parameters: object, ...interventions: Intervention[]) => ({
  overrides: { cutAfter: 0, ...parameters },
  interventions,
})

const REPLACES = 'S is replacing the balance of 100 with 70.'
const REPLACED = 'S was replacing the balance of 100 with 70.'
const FORWARDS = 'Cleanup completes an interrupted write if it can.'
const NO_CHECKSUMS = { checksums: 'off' }
const AT_ONCE = { copies: 'concurrent' }
const ALIKE = {
  picture: { figures: ['accesses'], from: { kind: 'stablePutOpen', nth: 2 }, highlight: [] },
}

const reads = (result: string) => [every('S: balance', { result })]

const ending: EndingQuestion = {
  ...ALIKE,
  kind: 'ending',
  question: 'What does a read return after Cleanup?',
  given: `${REPLACES} A block changes only in the solid bar that follows the seek. ${FORWARDS}`,
  choices: [
    { text: '100', when: reads('reads 100') },
    { text: '70', when: reads('reads 70') },
    { text: 'An error', when: reads('lost') },
  ],
  situations: [
    { id: 'head-on-its-way', rule: 'leave', ...run({}), fault: reboot(310) },
    { id: 'first-copy-unverified', rule: 'compare', ...run({}), fault: reboot(340) },
    {
      id: 'first-copy-spoilt',
      rule: 'repair',
      ...run({}, spoil(1)),
      fault: reboot(340),
      because:
        'The write to disk 1 has gone wrong, and S crashes before it can repeat it. Disk 2 is untouched, so Cleanup restores 100 from it.',
    },
    {
      id: 'only-good-copy-torn',
      rule: 'leave',
      ...run({}, decay(305, 2)),
      given: `${REPLACES} At this instant, half of the block on disk 1 is overwritten.`,
      fault: reboot(325),
      because:
        'Disk 2 has decayed, and the crash tears the only good copy. Stable storage survives either of these faults, but not both before a Cleanup.',
    },
    {
      id: 'only-good-copy-written',
      rule: 'repair',
      ...run({}, decay(305, 2)),
      fault: reboot(340),
      because:
        'Disk 2 has decayed, but disk 1 has a whole copy of 70. Cleanup repairs disk 2 from it.',
    },
    {
      id: 'both-at-once-written',
      rule: 'leave',
      ...run(AT_ONCE),
      given: `${REPLACES} Here it writes both disks at once.`,
      fault: reboot(340),
      because:
        'Both writes are complete, so Cleanup finds two good copies of 70. Writing both at once is unsafe only while the blocks are changing.',
    },
    {
      id: 'repair-is-torn',
      rule: 'repair',
      ...run({ cutAfter: 1 }),
      given: `${REPLACED} A crash has torn disk 1’s copy, and Cleanup is now overwriting it.`,
      fault: reboot(501),
      because:
        'The second crash tears a copy that was bad already. Cleanup never writes to the only good copy, so the next one again repairs disk 1 with 100.',
    },
  ],
}

const finds = (rule: string) => [{ kind: 'cleanupRule', where: { rule } }]
const LAST_CLEANUP = { machine: 'S', at: { kind: 'cleanupOpen', nth: -1 } }

const onCleanup: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: 'S has restarted, and is about to run Cleanup',
  question: 'What does Cleanup do?',
  given: `${REPLACED} ${FORWARDS}`,
  withinMs: 160,
  choices: [
    { text: 'It copies disk 1 to disk 2', when: finds('firstToSecond') },
    { text: 'It copies disk 2 to disk 1', when: finds('secondToFirst') },
    { text: 'It finds nothing to repair', when: [...finds('nothing'), follows('leave')] },
    {
      text: 'It finds damage that it cannot repair',
      when: [...finds('bothBad'), follows('leave')],
    },
  ],
  situations: [
    {
      id: 'write-unconfirmed',
      ...LAST_CLEANUP,
      ...run({}, crash(390), reboot(420)),
      because: 'S never confirmed the write, but Cleanup goes only by what the disks hold.',
    },
    {
      id: 'copies-differ',
      ...LAST_CLEANUP,
      ...run({}, crash(365), reboot(400)),
      because: 'The crash came before disk 2’s block began to change, so both copies are good.',
    },
    {
      id: 'newer-copy-decays',
      ...LAST_CLEANUP,
      ...run({}, crash(360), decay(380, 1), reboot(400)),
      because: 'The only copy of 70 has decayed. S never confirmed that write, so 100 is allowed.',
    },
    {
      id: 'second-copy-decays',
      ...LAST_CLEANUP,
      ...run({}, crash(390), decay(400, 2), reboot(420)),
      because: 'The write was complete, and disk 2’s copy has decayed since.',
    },
    {
      id: 'torn-and-decayed',
      ...LAST_CLEANUP,
      ...run({}, crash(375.5), decay(400, 1), reboot(420)),
      because: 'The crash tore disk 2’s copy, and disk 1’s decayed before Cleanup could use it.',
    },
    {
      id: 'torn-without-checksum',
      ...LAST_CLEANUP,
      ...run(NO_CHECKSUMS, crash(325), reboot(360)),
      given: `${REPLACED} ${FORWARDS} Here the blocks have no checksums.`,
      because:
        'Without a checksum the torn block looks good, so it overwrites the only whole copy.',
    },
  ],
}

const writes = (disk: number) => [
  { kind: 'diskOpen', entity: `S/disk${disk}`, where: { access: 'write' } },
]
/** The count includes the accesses of S's start, and those that stored 100. */
const endOfAccess = (disk: number, nth: number) => ({
  machine: 'S',
  at: { kind: 'diskClose', entity: `S/disk${disk}`, nth },
})

const onReadBack: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: 'S is about to finish reading back a block',
  question: 'What does S do next?',
  given: REPLACES,
  withinMs: 1,
  choices: [
    { text: 'It writes disk 1', when: writes(1) },
    { text: 'It writes disk 2', when: writes(2) },
    { text: 'It confirms the write', when: [decision('confirms the write *')] },
  ],
  situations: [
    {
      id: 'first-write-went-wrong',
      rule: 'verify',
      ...endOfAccess(1, 6),
      ...run({}, spoil(1)),
      reason: 'S **writes disk 1 again**, because the block comes back with a wrong checksum.',
      because: 'It must not touch disk 2, which has the only good copy.',
    },
    {
      id: 'first-write-repeated',
      rule: 'put',
      ...endOfAccess(1, 8),
      ...run({}, spoil(1)),
      because: 'The second attempt has put 70 on disk 1, so S can now risk the copy on disk 2.',
    },
    {
      id: 'second-write-went-wrong',
      rule: 'verify',
      ...endOfAccess(2, 5),
      ...run({}, spoil(2)),
      reason: 'S **writes disk 2 again**, because the block comes back with a wrong checksum.',
      because: 'Disk 1 already has a good copy of 70.',
    },
    {
      id: 'both-verified',
      ...endOfAccess(2, 7),
      ...run({}, spoil(2)),
      because: 'Disk 2 needed a second attempt, but both copies are now good.',
    },
  ],
}

const byHand = (parameters: object, ...faults: Intervention[]) => ({
  machine: 'S',
  at: { kind: 'stableGetOpen', nth: -1 },
  overrides: { byHand: 'on', ...parameters },
  interventions: [
    call(160, 'S', 'write 100'),
    call(300, 'S', 'write 70'),
    ...faults,
    call(500, 'S', 'read'),
  ],
})

const onRead: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: 'S is about to read the balance from its disks',
  question: 'What does the read return?',
  given: 'S has replaced the balance of 100 with 70.',
  withinMs: 160,
  choices: [
    { text: '100', when: [decision('returns 100')] },
    { text: '70', when: [decision('returns 70')] },
    { text: 'An error', when: [decision('reports a read error')] },
  ],
  situations: [
    {
      id: 'read-after-decay',
      ...byHand({}, decay(450, 1)),
      because: 'One good copy is enough. The read leaves the repair of disk 1 to Cleanup.',
    },
    {
      id: 'read-after-unverified-write',
      ...byHand({ readBack: 'off' }, spoil(2), decay(450, 1)),
      given:
        'S has replaced the balance of 100 with 70. Here it does not read back what it writes.',
      because:
        'S never noticed that its write to disk 2 went wrong, so one decay loses the balance.',
    },
    {
      id: 'read-after-copies-differed',
      ...byHand({ cleanupCompares: 'off' }, reboot(360), decay(480, 1)),
      given: `${REPLACED} Here Cleanup does not compare two good copies.`,
      because:
        'Cleanup left 100 on disk 2, so the balance goes back, although S has already read 70.',
    },
  ],
}

export const practice: Practice = [ending, onCleanup, onReadBack, onRead]
