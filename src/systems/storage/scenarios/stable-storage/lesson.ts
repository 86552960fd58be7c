import {
  answer,
  atLeast,
  is,
  isNot,
  type Lesson,
  metricIs,
  outcome,
  step,
} from '../../../../document/shorthand.ts'

const IN_ORDER = is('copies', 'one-after-the-other')
const CHECKED = is('checksums', 'on')
const TORN = [IN_ORDER, CHECKED, is('cutAfter', 1)]
const CORRECT = {
  copies: 'one-after-the-other',
  readBack: 'on',
  checksums: 'on',
  cleanupCompares: 'on',
  decayPerDay: 0,
  diskMs: 25,
}
const RECOVERY = { from: { kind: 'stablePutOpen', nth: 2 }, to: { kind: 'cleanupClose', nth: 2 } }
const VALUES = [
  answer('100, the old value', '=', 'old'),
  answer('70, the new value', '=', 'new'),
  answer('Nothing: neither copy can be read', '=', 'lost'),
]

export const lesson: Lesson = {
  story: [
    step('problem', 'Disk writes are not atomic', {
      at: { ms: 0 },
      text: 'A crash during a disk write can leave a **torn block**: part old, part new. Both values are then lost.\n\n**Stable storage** makes the write atomic by keeping a copy on each of two disks. Here it holds one balance.',
      highlight: ['S: Disk *'],
      look: ['S.store'],
    }),
    step('put', 'Write the first copy, then verify it', {
      at: { kind: 'diskClose', entity: 'S/disk1', nth: 2, after: { kind: 'stablePutOpen' } },
      when: [IN_ORDER, is('readBack', 'on')],
      text: 'The operation StablePut writes 100 to disk 1 and **verifies** it by reading it back, because a disk may not report a bad write.\n\nDisk 2 is untouched and still holds the old balance.',
      highlight: ['Disk 1: write *', 'verify', 'S: Disk 1'],
      look: ['S/disk1'],
    }),
    step('first-safe', 'Only then write the second copy', {
      at: { kind: 'stablePutClose' },
      when: [IN_ORDER],
      text: 'The two writes never overlap, so a crash can tear **at most one** copy.\n\nBoth disks now hold 100. That took {metric:diskOps} disk operations.',
      highlight: ['Disk 2: write *', 'S: Disk 2'],
      look: ['S/disk2'],
    }),
    step('at-once', 'Both copies are written at once', {
      at: { kind: 'stablePutClose' },
      when: [is('copies', 'concurrent')],
      text: 'This is faster, but the writes overlap: one crash can tear **both** copies.',
      highlight: ['write *'],
    }),
    step('second-put', 'The balance changes to 70', {
      at: {
        kind: 'diskOpen',
        entity: 'S/disk1',
        after: { kind: 'stablePutOpen', entity: 'S.store/put2' },
      },
      text: 'If S crashes during this write, recovery may find 100 or 70, but nothing else.',
      highlight: ['StablePut 70'],
      ask: 'concurrent',
    }),
    step('cut', 'A crash tears the first copy', {
      at: { kind: 'reboot', entity: 'S' },
      when: [...TORN],
      text: 'S crashed in the middle of the write. The block on disk 1 is **torn**, and its checksum no longer matches.\n\nDisk 2 still holds 100.',
      highlight: ['torn', 'S: Disk 2'],
      look: ['S/disk1'],
    }),
    step('crash', 'S crashes and reboots', {
      at: { kind: 'reboot', entity: 'S' },
      when: [isNot('cutAfter', 1), atLeast('cutAfter', 0.01)],
      text: 'Its memory is lost. The disks keep whatever had been written.',
      highlight: ['S: Disk *'],
    }),
    step('cleanup', 'Recovery repairs the bad copy', {
      at: { kind: 'cleanupClose', entity: 'S.store#2/cleanup1' },
      when: [...TORN],
      text: 'After every reboot, **Cleanup** reads both copies. Disk 1 fails its checksum on each attempt, so Cleanup overwrites it from disk 2.\n\nThe balance is 100, as if the write had never begun.',
      highlight: ['bad read', 'copy 2 → 1', 'S: Disk 1'],
    }),
    step('always-one', 'One complete copy at every instant', {
      at: { kind: 'stableGetClose', entity: 'S.store#2/*' },
      when: [...TORN],
      text: 'StableGet reads disk 1, and disk 2 only if that copy is bad.\n\nSo the balance changes at one instant, when the write to disk 1 completes. A crash before that leaves the old value.',
      figure: 'history',
      highlight: ['*crash'],
    }),
    step('cleanup-unchecked', 'Without checksums, damage goes unnoticed', {
      at: { kind: 'cleanupClose', entity: 'S.store#2/cleanup1' },
      when: [is('checksums', 'off')],
      text: 'Every readable copy looks good, so Cleanup cannot tell a torn block from a complete one.',
      highlight: ['S: Disk *'],
    }),
    step('interval', 'A block decays', {
      at: { kind: 'change:blockState', where: { after: 'decayed' } },
      when: [CHECKED, atLeast('decayPerDay', 0.5)],
      text: 'A good block can go bad by itself. The hourly Cleanup repairs it from the other disk, **provided that** the other copy survives until then.',
      highlight: ['decayed'],
    }),
    step('end', 'What if both copies are good?', {
      at: { kind: 'runEnd' },
      text: 'Disk 1 is always written first.',
      figure: 'history',
      highlight: ['S: Disk *'],
      ask: 'between',
    }),
  ],
  predictions: [
    {
      id: 'concurrent',
      question:
        'Suppose S wrote 70 to both disks at once, and crashed half-way through the block. What would recovery find?',
      overrides: { ...CORRECT, copies: 'concurrent', cutAfter: 1 },
      premise: [{ occurs: { kind: 'blockTorn', nth: 2 } }],
      reveal: { ...RECOVERY, highlight: ['torn', 'no good copy'] },
      metric: 'recoveredState',
      choices: VALUES,
      because:
        'One crash tears both copies, and even the old balance is lost. Two disks help only if they are written **one after the other**.',
    },
    {
      id: 'between',
      question:
        'S crashes when disk 1 holds 70 and disk 2 still holds 100. What is the balance after Cleanup?',
      overrides: { ...CORRECT, cutAfter: 2.5 },
      premise: [
        { occurs: { kind: 'cleanupRule', where: { rule: 'firstToSecond' } } },
        { never: { kind: 'blockTorn' } },
        { never: { kind: 'blockDecayed' } },
      ],
      reveal: { ...RECOVERY, figure: 'history', highlight: ['repair disk 2', 'S: Disk *'] },
      metric: 'recoveredState',
      choices: VALUES,
      because:
        'If two good copies differ, the first is the newer. Cleanup copies it to disk 2 and so completes the interrupted write.',
    },
  ],
  invariants: ['old-or-new', 'pair-equal'],
  suggestions: [
    { label: 'Crash and reboot S now', action: 'crash', target: 'S', restartMs: 10 },
    { label: 'Make disk 2 fail', action: 'wreck', target: 'S/disk2' },
    { label: 'Let blocks decay for ten days', set: { decayPerDay: 1 } },
  ],
  outcomes: [
    outcome('The balance is lost', {
      when: [metricIs('recoveredState', '=', 'lost')],
      text: 'Both copies were bad at the same time. Stable storage masks **one** bad copy, and depends on repairing it before the other fails.',
    }),
    outcome('The new value survives', {
      when: [metricIs('recoveredState', '=', 'new')],
      text: 'The last read returns the value of the latest StablePut, complete.',
    }),
    outcome('The old value survives', {
      when: [metricIs('recoveredState', '=', 'old')],
      text: 'The last read returns the earlier balance, complete. An interrupted write may have no effect; it must not have half an effect.',
    }),
    outcome('The balance is not read again', {
      when: [metricIs('recoveredState', '=', 'none')],
      text: 'S does not finish its recovery, so nobody reads the disks.',
    }),
  ],
  takeaway: {
    text: 'Two checksummed copies, written one after the other, make a write atomic: recovery always has one complete value to restore.',
    today: 'InnoDB’s doublewrite buffer, duplicate superblocks, and scrubbing in ZFS and RAID.',
    omits: 'Disk caches that reorder writes, and corruption that a checksum misses.',
    next: 'intentions-list',
  },
  challenges: [
    {
      id: 'different-copies',
      goal: 'Here recovery repairs bad copies but does not compare good ones. Leave two good copies that differ, with one reboot.',
      hint: 'A put writes one disk and then the other.',
      set: { cleanupCompares: 'off', cutAfter: 0 },
      budget: { faults: 1, actions: ['crash', 'reboot'] },
      violates: ['pair-equal'],
    },
  ],
}
