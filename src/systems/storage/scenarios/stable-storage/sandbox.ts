import type { ByHand, DeadEnd } from '../../../../scenario/document/schema/sandbox-schema.ts'

const LOST: Omit<DeadEnd, 'when'> = {
  until: 'S writes disk',
  afterRepair: true,
  says: 'Both copies are bad, so the balance is lost. Only a new write makes the block readable again.',
  remedy: { label: 'Write a new balance', do: 'S:write 10' },
}

export const byHand: ByHand = {
  readyMs: 160,
  paceMs: 20,
  unused: ['cutAfter', 'decayPerDay'],
  buttons: [
    { label: 'Write {argument}', calls: [100, 70, 130, 50, 90].map((n) => `S:write ${n}`) },
    { label: 'Read', calls: ['S:read'] },
    { label: 'Run Cleanup', calls: ['S:cleanup'] },
  ],
  reasons: [
    'confirms the write',
    'cannot store',
    'half written',
    'S returns',
    'read error',
    'S *repair',
    'S copies',
    'trusts a damaged block',
    'gives up',
  ],
  questions: [
    {
      question:
        'Select a disk, crash S in its next write, and write. Which balance survives the restart?',
      answer:
        'If disk 2’s block is torn, disk 1 already has the new balance. If disk 1’s is torn, disk 2 still has the old one, and Cleanup restores that.',
      steps: [
        'interrupt:S/disk2; S:write 100',
        'reboot:S',
        'interrupt:S/disk1; S:write 70',
        'reboot:S',
      ],
      shows: [
        '↳ S leaves the block on disk 2 half written',
        '↳ S repairs disk 2 from disk 1*100',
        '↳ S leaves the block on disk 1 half written',
        '↳ S repairs disk 1 from disk 2*100',
        'recovery: reads 100',
      ],
    },
    {
      question: 'Select disk 1, and let its block decay. Does a read repair it?',
      answer:
        'No, the read only turns to disk 2. Cleanup repairs the bad copy, and must do so before the other copy decays too.',
      steps: ['S:write 100', 'decay:S/disk1=1; S:read', 'S:cleanup'],
      shows: ['↳ S returns 100, because disk 2', '↳ S repairs disk 1 from disk 2'],
    },
  ],
  deadEnds: [
    {
      when: 'storage process is gone',
      says: 'The storage process starts only when S boots.',
      remedy: { label: 'Reboot S', do: 'reboot:S' },
    },
    {
      when: 'neither disk takes the write',
      until: 'S writes disk',
      says: 'A write needs at least one working disk.',
      remedy: { label: 'Replace both disks', do: 'replace:S/disk1; replace:S/disk2' },
    },
    { ...LOST, when: 'it can read neither copy' },
    { ...LOST, when: 'both copies are bad' },
  ],
}
