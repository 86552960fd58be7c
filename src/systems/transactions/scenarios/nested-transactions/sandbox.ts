import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

const TIMEOUT = 'aborts alone*PREPARE has not come in time'

export const byHand: ByHand = {
  readyMs: 60,
  unused: ['failure', 'end', 'depth', 'children', 'trips'],
  buttons: [
    {
      label: 'Book at {argument} in a subtransaction',
      calls: ['W:book A', 'W:book B', 'W:book C'],
    },
    { label: 'Commit T', calls: ['W:commit T'] },
    { label: 'Abort T', calls: ['W:abort T'] },
  ],
  reasons: [
    TIMEOUT,
    'votes NO',
    'no vote has come',
    'aborts * too',
    'makes * wait',
    'passes *locks',
    'W commits',
    'aborts T*does not answer',
    'has aborted or forgotten',
  ],
  idleTimers: [{ event: TIMEOUT, says: '{machine} gives up on the open transaction' }],
  questions: [
    {
      question: 'What becomes of a committed subtransaction if T aborts?',
      answer:
        'It is undone. Its commit was only provisional, and becomes permanent only if T commits.',
      steps: ['W:book A', 'W:abort T'],
      shows: ['T aborts, although T1 had committed provisionally'],
    },
    {
      question: 'What does a server do if you wait too long before you commit T?',
      answer:
        'It aborts its part alone, which it may do until it has voted. It then votes NO, so T aborts.',
      steps: ['W:book A', { after: TIMEOUT, afterMs: 100, do: 'W:commit T' }],
      shows: [`↳ A ${TIMEOUT}`, '↳ A votes NO', 'T: aborted'],
    },
  ],
}
