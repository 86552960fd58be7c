import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { typeSize: 12 },
  readyMs: 50,
  unused: ['happens'],
  values: { returns: 'on', addressSpaceKB: 256 },
  buttons: [
    { label: 'Call the program', calls: ['C:call'] },
    { label: 'Migrate the program', calls: ['Old:migrate New', 'New:migrate Old'] },
  ],
  reasons: [
    'freezes the program',
    'keeps the program',
    'loses the program',
    'discards its copy',
    'defers the request',
    'broadcasts its request',
    'reports an error',
  ],
  questions: [
    {
      question: 'Does a call get its reply while the program migrates?',
      answer:
        'Yes. During pre-copy the program still answers on Old. A call that arrives while it is frozen has to wait, and is answered on New.',
      steps: [
        'Old:migrate New',
        { afterMs: 100, do: 'C:call' },
        { after: 'freezes the program', do: 'C:call' },
      ],
      shows: ['answers 1 on Old', 'answers 2 on New', '↳*defers the request'],
    },
    {
      question: 'Which crashes during a migration does the program survive?',
      answer:
        'Before the handover, it survives a crash of New, because Old still has the whole program. It does not survive a crash of Old, because New’s copy is incomplete.',
      steps: [
        'Old:migrate New',
        { afterMs: 200, do: 'crash:New' },
        'reboot:New',
        'Old:migrate New',
        { afterMs: 200, do: 'crash:Old' },
      ],
      shows: [
        'stays on Old',
        'is lost with Old',
        '✕*the program survives the migration',
        '[Start again]',
      ],
    },
  ],
  deadEnds: [
    {
      when: 'loses the program',
      says: 'The program is gone for good, because migration keeps no checkpoint.',
    },
    {
      when: 'The program is lost',
      says: 'The program is gone for good, because migration keeps no checkpoint.',
    },
  ],
}
