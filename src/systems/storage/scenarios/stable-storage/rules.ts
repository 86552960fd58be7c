import {
  decision,
  reworded,
  rule,
  struck,
} from '../../../../scenario/document/authoring/rule-parts.ts'
import { above, fault, is } from '../../../../scenario/document/authoring/shorthand.ts'
import type { ProtocolRules, Rule } from '../../../../scenario/document/schema/rule-schema.ts'

const cleanupFinds = (rule: string) => ({ kind: 'cleanupRule', where: { rule } })
const LAST_READ = { kind: 'stableGetClose', nth: -1 }
const DECAYED = { kind: 'change:blockState', nth: -1 }
/** By default, S crashes while disk 1's block is half written. */
const TORN = {}
const BETWEEN_WRITES = { cutAfter: 1.5 }
const OLD_BALANCE = 'The old balance of 100 survives'

/** The write of 70 has begun, so the bytes of 100 are no longer marked as new. */
const WRITING = { kind: 'diskOpen', where: { access: 'write' }, after: { kind: 'stablePutClose' } }
const COPIES = { from: WRITING, figures: ['update'] }

const VERIFIES =
  ' and read it back. If it differs from what you wrote, try again, unless the disk has failed'
const CHECKS = ', or if its checksum is wrong'
const operations: Rule[] = [
  rule(
    'put',
    'To store a value, write disk 1’s copy, and only when that has ended, write disk 2’s.',
    {
      evidence: [{ kind: 'stablePutOpen' }],
      changes: [
        struck(
          is('copies', 'concurrent'),
          'write disk 1’s copy, and only when that has ended, write disk 2’s',
          'write both disks at once',
        ),
      ],
      need: {
        without: { copies: 'concurrent' },
        scene:
          'S is replacing a balance of 100 with 70, and crashes half-way through the first write to disk 1.',
        harm: {
          title: 'Both copies are torn, and the balance is lost',
          text: 'S crashes while both disks are overwriting 100 with 70. Cleanup finds no good copy to repair from.',
          at: LAST_READ,
          ...COPIES,
        },
        otherwise: {
          title: OLD_BALANCE,
          text: 'S crashes at the same instant, but has not touched disk 2. Cleanup repairs the torn copy from it.',
          at: LAST_READ,
          ...COPIES,
        },
      },
    },
  ),
  rule('verify', `To write a copy, write its block${VERIFIES}.`, {
    evidence: [{ kind: 'diskOpen', where: { access: 'write' } }],
    changes: [struck(is('readBack', 'off'), VERIFIES)],
  }),
  rule(
    'confirm',
    'After both writes, report success if at least one disk has the value, or else an error.',
    {
      evidence: [{ kind: 'stablePutClose' }],
    },
  ),
  rule(
    'get',
    'To read, return disk 1’s copy if it is good, or else disk 2’s, or else an error. Repair nothing.',
    { evidence: [{ kind: 'stableGetOpen' }, { kind: 'stableGetClose' }] },
  ),
  rule('checksum', `Treat a copy as bad if its disk has failed${CHECKS}.`, {
    evidence: [{ kind: 'diskClose', where: { outcome: 'badChecksum' } }],
    changes: [struck(is('checksums', 'off'), CHECKS)],
    example: TORN,
    need: {
      without: { checksums: 'off' },
      scene:
        'S is replacing a balance of 100 with 70, and crashes when the block on disk 1 is half written.',
      harm: {
        title: 'Garbage overwrites the only good copy',
        text: 'A crash tears the copy on disk 1, but without a checksum it looks good. Cleanup takes it for the newer copy, and overwrites the 100 on disk 2.',
        at: { kind: 'cleanupClose', nth: -1 },
        ...COPIES,
      },
      otherwise: {
        title: OLD_BALANCE,
        text: 'The same crash tears the copy on disk 1, and its checksum shows that. Cleanup repairs it from disk 2.',
        at: LAST_READ,
        ...COPIES,
      },
    },
  }),
]

const cleanup: Rule[] = [
  rule('inspect', 'Whenever you start, read both copies. Serve nobody until Cleanup has ended.', {
    evidence: [{ kind: 'cleanupOpen' }],
    changes: [
      reworded(is('byHand', 'on'), 'you start,', 'you start, and on request,'),
      reworded(above('decayPerDay', 0), 'you start,', 'you start, and every hour,'),
    ],
    example: TORN,
  }),
  rule('repair', 'If only one copy is good, write it over the bad one.', {
    evidence: [decision('repairs disk *')],
    example: TORN,
  }),
  rule('compare', 'If both are good but differ, copy disk 1 to disk 2.', {
    evidence: [decision('copies disk 1 to disk 2')],
    changes: [struck.whole(is('cleanupCompares', 'off'))],
    example: { overrides: BETWEEN_WRITES },
    need: {
      overrides: BETWEEN_WRITES,
      interventions: [{ ...fault(600, 'decay', 'S/disk1'), amount: 1 }],
      without: { cleanupCompares: 'off' },
      scene:
        'S restarts when disk 1 has the new balance of 70 and disk 2 still has 100, and after Cleanup the copy on disk 1 decays.',
      harm: {
        title: 'The balance goes back from 70 to 100',
        text: 'S crashes between its two writes, and Cleanup leaves 100 on disk 2. StableGet returns 70 until disk 1 decays, and from then on it would return 100.',
        at: DECAYED,
        ...COPIES,
      },
      otherwise: {
        title: 'The balance stays at 70',
        text: 'After the crash between the two writes, Cleanup copies 70 to disk 2. When disk 1 decays, StableGet would still return 70.',
        at: DECAYED,
        ...COPIES,
      },
    },
  }),
  rule('leave', 'Otherwise, change nothing. Two bad copies are beyond repair.', {
    evidence: [cleanupFinds('nothing'), cleanupFinds('bothBad')],
  }),
]

export const rules: ProtocolRules = {
  roles: [
    { name: 'StablePut and StableGet', machines: ['S'], rules: operations },
    { name: 'Cleanup', machines: ['S'], rules: cleanup },
  ],
  details: [
    { when: [is('readBack', 'on')], text: 'S gives up on a copy after sixteen writes.' },
    {
      when: [is('checksums', 'on')],
      text: 'StableGet and Cleanup read a block three times before they take its checksum to be wrong.',
    },
  ],
}
