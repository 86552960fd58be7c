import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  layout: { typeSize: 14 },
  readyMs: 25,
  unused: ['workload', 'pagesTouched', 'rounds', 'slowMs'],
  buttons: [
    { label: '{machine} adds 1 to page 0', calls: ['C1:increment 0', 'C2:increment 0'] },
    { label: 'Both change page 0 at once', calls: ['C1:increment 0; C2:increment 0'] },
    { label: 'They change different pages at once', calls: ['C1:increment 0; C2:increment 1'] },
  ],
  reasons: ['commits *’s transaction', 'aborts *’s transaction', 'gives up the transaction'],
  questions: [
    {
      question: 'If C1 and C2 change page 0 at the same time, which of them commits?',
      answer:
        'The first to ask for the commit does, which here is C1. F then aborts C2’s transaction, because the page that it has read has changed.',
      steps: ['C1:increment 0; C2:increment 0'],
      shows: ['C1: committed; C2: aborted', '↳ F aborts C2’s transaction'],
    },
    {
      question: 'Do both commit if they change different pages?',
      answer:
        'Yes. Neither has read a page that the other has written, so F merges both changes into the newest version.',
      steps: ['C1:increment 0; C2:increment 1'],
      shows: ['at once: committed', '↳ F commits C1’s transaction', '↳ F commits C2’s transaction'],
    },
  ],
}
