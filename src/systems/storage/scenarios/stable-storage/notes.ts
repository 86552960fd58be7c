import { metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { cite } from '../../../../scenario/document/bibliography/cite.ts'
import type { Notes } from '../../../../scenario/document/document.ts'

export const notes: Notes = {
  problem:
    'Recovery methods such as journals rely on some write being atomic. A real disk does not promise that for a whole block: a crash during the write can destroy the old value without storing the new one. A block can also decay, which means that it goes bad long after it was written. Stable storage uses two ordinary disks to build a block with neither fault.',
  prerequisites:
    'A write is atomic if a crash leaves either the old value or the new one. The rest of a system’s recovery is built on such writes.',
  readFirst: ['half-done-work'],
  assumptions:
    'A checksum detects every damaged block. A crash damages only blocks that are being written, and the disks have no cache that could delay a write. Above all, the two disks fail independently: the second copy does not go bad before Cleanup has repaired the first. A fire that destroys both is outside the design.',
  history:
    'Butler Lampson and Howard Sturgis described stable storage in a Xerox PARC report of 1979, which circulated in drafts but was never published. They wanted transactions that survive the crash of any client or server. They stated exactly what they assumed of disks, processors and messages, and built the transactions on those assumptions in simple layers. Stable storage is one of these layers.',
  questions: [
    {
      question: 'What if S crashes again during the repair?',
      answer:
        'Here Cleanup writes only to the bad copy, so a second crash can at worst tear a block that was bad already. Disk 2 still holds 100, and the next Cleanup starts again from it.',
      step: 'cleanup',
      suggestion: {
        label: 'Crash S during the repair',
        action: 'crash',
        target: 'S',
        at: { ms: 500 },
        restartMs: 50,
      },
      facts: [{ occurs: { kind: 'crash', nth: 2 } }, metricIs('recoveredState', '=', 'old')],
    },
    {
      question: 'Why does Cleanup also run when there has been no crash?',
      answer:
        'A decayed copy goes unnoticed until somebody reads it, and meanwhile the block has only one good copy. Regular checks, also called scrubbing, keep that time short. In the linked run, blocks decay at random for ten days, Cleanup runs every hour, and the balance survives.',
      step: 'first-safe',
      suggestion: { label: 'Let blocks decay for ten days', set: { decayPerDay: 1 } },
      facts: [
        { occurs: { kind: 'change:blockState', where: { after: 'decayed' } } },
        metricIs('recoveredState', '=', 'new'),
      ],
    },
    {
      question: 'Why not keep three copies and take the majority?',
      answer:
        'Voting is needed when a wrong copy looks like a right one. Here a bad copy reveals itself by its checksum, so one good copy is enough, and two copies survive the loss of either. A third would protect against a second failure before the repair, at the cost of another disk and another write.',
    },
  ],
  readings: [
    cite('lampson1979', 'It builds stable storage from stated assumptions about disks.'),
    cite('ostepIntegrity', 'It describes how real disks fail, and what checksums detect.'),
    cite('mysqlDoublewrite', 'It shows the two writes in a present-day database.'),
  ],
}
