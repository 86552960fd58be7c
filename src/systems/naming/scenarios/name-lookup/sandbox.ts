import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

const OPEN = 'C1:open n0'

const UNFINISHED_MOVE = {
  until: 'completes the move',
  says: 'A move is not atomic. The old server has released its files, and O must repeat TAKE when it can reach the new one.',
  remedy: { label: 'Finish the move', do: 'O:finish' },
}

export const byHand: ByHand = {
  readyMs: 200,
  unused: ['dies', 'opens', 'variety', 'lookupsPerSecond', 'moveEverySeconds', 'lossPercent'],
  values: { clients: 1 },
  layout: { typeSize: 15 },
  buttons: [
    { label: 'Open n0', calls: [OPEN] },
    { label: 'Move {argument}’s files', calls: ['O:move F1', 'O:move F2', 'O:move F3'] },
  ],
  reasons: [
    'opens n',
    'drops its hint',
    'cannot open',
    'abandons the move',
    'cannot finish the move',
    'without a server',
    'gives the lost files',
    'abandons the search',
  ],
  deadEnds: [
    {
      when: 'leaves its files without a server',
      until: 'gives the lost files',
      afterRepair: true,
      says: 'No server answers for the files that {machine} has released, and moves are not logged. O must ask every server what it has, to find out what is missing.',
      remedy: { label: 'Give the lost files back to {machine}', do: 'O:recover {machine}' },
    },
    { ...UNFINISHED_MOVE, when: 'cannot finish the move' },
    { ...UNFINISHED_MOVE, when: 'the last move is unfinished' },
    {
      when: 'cannot open*has no entry',
      until: '{machine} opens',
      says: 'The name server’s table is out of date. A file server registers its names only when it starts or takes them over.',
      remedy: { label: 'Register all names again', do: 'O:register' },
    },
  ],
  questions: [
    {
      question: 'Who tells C1 that its file has moved?',
      answer:
        'Nobody does. C1 follows its stale hint to F1, which refuses. C1 then asks the whole group again, and only the new owner answers.',
      steps: [OPEN, 'O:move F1', OPEN],
      shows: [
        '↳ C1 drops its hint for n0, because F1 has no entry',
        '↳ C1 opens n0 at F2*multicast',
      ],
    },
    {
      question: 'Crash F3, and select C1. Which files can it still open?',
      answer:
        'It can open all but those of F3. Each server answers for its own names, so a lookup needs no machine besides the file’s owner.',
      steps: ['crash:F3; C1:open n1', 'C1:open n2'],
      shows: ['↳ C1 opens n1 at F2', '↳ C1 cannot open n2, because no server answers'],
    },
  ],
}
