import { answer, outcome, run, step } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, type Lesson, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import { whatIf } from './cases.ts'
import { challenges } from './challenges.ts'
import { notes } from './notes.ts'
import { rules } from './rules.ts'

const SECOND_PUT = { kind: 'stablePutOpen', nth: 2 }
const DOWN = { kind: 'reboot', entity: 'S' }
const READ_BACK = { kind: 'stableGetClose', nth: -1 }
const repaired = (rule: string) => ({ kind: 'cleanupRule', where: { rule } })
const CRASH = { kind: 'crash' }
const CHART = { figures: ['accesses'] }

export const lesson: Lesson = {
  runs: [
    run('in-order', 'A crash during the first write'),
    run('one-by-one', 'One disk after the other'),
    run('at-once', 'Both disks at once', { overrides: { copies: 'concurrent' } }),
    run('no-crash', 'No crash', { overrides: { cutAfter: 0 } }),
    run('second', 'A crash during the second write', { overrides: { cutAfter: 3 } }),
    run('between', 'A crash between the writes', { overrides: { cutAfter: 1.5 } }),
    run('rules', 'One write, rule by rule', { overrides: { cutAfter: 0 } }),
  ],
  story: [
    step('first-safe', 'Write one copy, then the other', {
      aliases: ['put', 'operations'],
      run: 'no-crash',
      from: SECOND_PUT,
      at: { kind: 'stablePutClose', nth: 2 },
      ...CHART,
      assumes: [is('copies', 'one-after-the-other')],
      text: '**Stable storage** keeps a block on two disks. Its write operation, StablePut, here changes an account’s balance from 100 to 70. It writes disk 1, and **verifies** the block by reading it back. Only then does it write and verify disk 2.',
      note: 'A disk can report success although it has written the block badly. If S did not check disk 1, it might start to overwrite disk 2 while that held the only good copy. So S reads the block back, and writes it again if it is wrong. One StablePut therefore takes at least four disk accesses: two writes and two reads.',
      ties: [
        { sentence: 'It writes', at: { ms: 326.2 }, highlight: ['S: Disk 1'] },
        { sentence: 'Only then', at: { ms: 377 }, highlight: ['S: Disk 2'] },
      ],
    }),
    step('problem', 'Disk writes are not atomic', {
      run: 'in-order',
      from: SECOND_PUT,
      at: { ms: 345 },
      ...CHART,
      text: 'Why two copies? Consider the same write again. This time S crashes when the block is half written. The block is **torn**: part new, part old, so its checksum is wrong. Disk 2 still has the old balance.',
      note: 'A **checksum** is a number that is computed from a block’s contents and stored with them. A reader computes it again, and a torn block gives a different result. The checksum cannot repair the block. Its job is to tell which of two different copies is the damaged one, which a comparison alone could not do.\n\nMost of a write’s time is the seek, in which the disk finds the block. Only a crash after that can tear it.',
      ties: [
        { sentence: 'This time', at: CRASH },
        { sentence: 'The block', at: { ms: 330 }, highlight: ['wrong'] },
      ],
      keywords: { crashes: 'crashed', new: 'new', wrong: 'wrong' },
      suggestions: [
        {
          label: 'Make disk 2 fail too',
          notBefore: 'second-put',
          action: 'wreck',
          target: 'S/disk2',
        },
      ],
    }),
    step('cleanup', 'Recovery repairs the bad copy', {
      aliases: [
        'cut',
        'cleanup-equal',
        'cleanup-blind',
        'cleanup-unchecked',
        'cleanup-idle',
        'interval',
        'crash',
      ],
      run: 'in-order',
      from: DOWN,
      at: { ms: 527.5 },
      ...CHART,
      text: 'After a restart, **Cleanup** reads both copies. Disk 1 fails its checksum three times. So Cleanup overwrites it from disk 2. The balance is 100, as if the write had never begun.',
      note: 'Cleanup reads a block several times because a read can fail although the block is sound.\n\nLosing the new value is acceptable here. StablePut had not returned, so nobody was told that the balance was 70. A crash during an atomic write may leave the old value or the new one. Once the write has returned, the new one is certain.',
      ties: [
        { sentence: 'Disk 1 fails', at: { ms: 451.4 }, highlight: ['wrong'] },
        { sentence: 'So Cleanup', at: { ms: 502.2 }, highlight: ['S: Disk 1'] },
      ],
      keywords: { fails: 'bad read' },
      suggestions: [
        {
          label: 'Crash S again during the repair',
          action: 'crash',
          target: 'S',
          at: { ms: 500 },
          restartMs: 50,
        },
      ],
    }),
    step('second-put', 'Writing both disks at once', {
      aliases: ['at-once'],
      from: SECOND_PUT,
      at: { ms: 322 },
      ...CHART,
      onPhone: 'machines',
      text: 'To save time, S writes 70 to both disks at once.',
      note: 'Two copies help only if one event cannot damage both. A crash interrupts every write that is in progress, so two simultaneous writes can fail together. The dangerous interval is short: a crash while the disks are still finding the block would leave both old copies intact. Stable storage takes longer, in order to have no such interval at all.',
      suggestions: [
        { label: 'Write one disk after the other', set: { copies: 'one-after-the-other' } },
      ],
      ask: 'concurrent',
    }),
    step('always-one', 'One complete copy at every instant', {
      run: 'second',
      historyFrom: SECOND_PUT,
      from: { ms: 345 },
      at: { ms: 526 },
      ...CHART,
      text: 'With the writes in order, a crash tears at most one copy. Here it tears the second, when disk 1 already has 70. Cleanup will repair disk 2, completing the write.',
      ties: [
        { sentence: 'Here it', at: { ms: 376 }, highlight: ['torn'] },
        { sentence: 'Cleanup will', at: { ms: 525 }, highlight: ['S: Disk 2'] },
      ],
      keywords: { tears: 'torn' },
      suggestions: [{ label: 'Crash during the first write instead', set: { cutAfter: 1 } }],
    }),
    step('end', 'What if both copies are good?', {
      from: SECOND_PUT,
      at: { ms: 322 },
      ...CHART,
      onPhone: 'machines',
      text: 'S again writes one disk after the other, and will crash. Cleanup will find two good copies that differ. The blocks have no timestamps.',
      note: 'Either value would be atomic, because StablePut had not returned. What matters is that Cleanup makes the copies equal. Otherwise a reader would get 70 from disk 1 today, and 100 from disk 2 after disk 1 had decayed.\n\nWith this rule, the write takes effect at the moment when disk 1 has a complete new copy.',
      suggestions: [{ label: 'Do not compare good copies', set: { cleanupCompares: 'off' } }],
      ask: 'between',
    }),
    step.withoutButtons('rules', 'The whole protocol', {
      run: 'rules',
      from: SECOND_PUT,
      at: { kind: 'stablePutClose', nth: 2 },
      figures: ['protocol-rules'],
      text: 'StableGet reads the value of the last successful write, or of a later, interrupted one. No read goes back to an older value.\n\nWe assume that the copies start equal, and that no fault or write damages the only good one. Operations, including Cleanup, run one at a time, and checksums reveal all damage. A disk eventually takes a write, or fails for good.',
    }),
  ],
  predictions: [
    {
      id: 'concurrent',
      question: 'S crashes when each block is half written. What does recovery find?',
      run: 'at-once',
      reveal: {
        historyFrom: SECOND_PUT,
        from: { ms: 322 },
        to: { ms: 527.45 },
        ...CHART,
        highlight: [],
        ties: [{ sentence: 'One crash', at: { ms: 326 }, highlight: ['torn'] }],
        keywords: { tears: 'torn' },
      },
      metric: 'recoveredState',
      choices: [
        answer(
          '100, the old value',
          '=',
          'old',
          'A write destroys the old contents as it goes, and both disks had begun to overwrite them.',
        ),
        answer(
          '70, the new value',
          '=',
          'new',
          'Neither write finished, and recovery cannot use any part of a block whose checksum is wrong.',
        ),
        answer('Neither of the values', '=', 'lost'),
      ],
      because:
        'One crash tears both copies, and even the old balance is lost. To survive such a crash, the copies must be written one after the other.',
    },
    {
      id: 'between',
      question: 'Can Cleanup tell which copy is newer?',
      run: 'between',
      reveal: {
        historyFrom: SECOND_PUT,
        from: { ms: 322 },
        to: repaired('firstToSecond'),
        ...CHART,
        ties: [
          { sentence: 'S crashes', at: CRASH },
          { sentence: 'Cleanup reads', at: repaired('firstToSecond'), highlight: ['S: Disk 1'] },
        ],
      },
      metric: 'recoveredState',
      choices: [
        answer(
          'Yes, the one on disk 2',
          '=',
          'old',
          'Disk 2 is written last, so once it has the new value, disk 1 has it too, and the copies do not differ.',
        ),
        answer('Yes, the one on disk 1', '=', 'new'),
        answer(
          'No, it could be either',
          '=',
          'lost',
          'The contents do not show which is newer, but the fixed order of the two writes does.',
        ),
      ],
      because:
        'S crashes between the writes. Cleanup reads 70 and 100, and knows that StablePut writes disk 1 first. It will copy 70 to disk 2.',
    },
  ],
  invariants: ['old-or-new', 'pair-equal'],
  suggestions: [
    { label: 'Let blocks decay for ten days', notBefore: 'cleanup', set: { decayPerDay: 1 } },
  ],
  outcomes: [
    outcome('The balance is lost', {
      when: [metricIs('recoveredState', '=', 'lost')],
      witness: repaired('bothBad'),
      figures: ['history'],
      text: 'Stable storage masks **one** bad copy, but no more.',
    }),
    outcome('The copies stay different', {
      when: [is('cleanupCompares', 'off'), { never: { kind: 'diskLost' } }],
      witness: { kind: 'violation', entity: '*pair-equal' },
      figures: ['history'],
      text: 'Both checksums match, so Cleanup repairs nothing. If disk 1 decays later, the balance goes back to its old value.',
    }),
    outcome('Cleanup repairs a decayed copy', {
      when: [
        is('checksums', 'on'),
        { never: repaired('bothBad') },
        { never: { kind: 'diskLost' } },
      ],
      witness: {
        kind: 'cleanupClose',
        after: { kind: 'change:blockState', where: { after: 'decayed' } },
      },
      figures: ['history'],
      text: 'A block can go bad without any crash. Cleanup therefore also runs every hour, and restores it from the other disk.',
    }),
    outcome('Cleanup restores the old balance', {
      when: [metricIs('recoveredState', '=', 'old'), { occurs: repaired('secondToFirst') }],
      witness: READ_BACK,
      figures: ['history'],
      text: 'Cleanup has overwritten the bad copy on disk 1 from disk 2. It never writes to the good copy, so another crash, during the repair or after it, does no harm.',
    }),
  ],
  rules,
  whatIf,
  notes,
  takeaway: {
    title: 'Two copies make one write atomic',
    picture: {
      run: 'second',
      from: SECOND_PUT,
      at: { ms: 400 },
      ...CHART,
      highlight: ['S: Disk 1'],
    },
    onPhone: 'machines',
    text: 'Two checksummed copies, written one after the other, make a write atomic. Unless both copies go bad, recovery has a complete value to restore.',
    sources:
      'The operations follow Lampson and Sturgis, “Crash Recovery in a Distributed Data Storage System” (1979). The limits of three reads and sixteen writes are this model’s own. So is confirming a value that only one disk has taken: the textbook’s stable write goes on until both have it.',
    today:
      'MySQL’s InnoDB also writes each page twice, so that recovery can replace a torn page with a complete copy.',
    omits:
      'The model has no disk caches that reorder writes, and no corruption that a checksum misses.',
  },
  challenges,
}
