import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 60,
  unused: ['readOnly'],
  values: { coordinators: 2, fanOut: 'parallel', staggerMs: 200 },
  buttons: [
    { label: 'Run a transaction', calls: ['C:run {n}', 'D:run {n}'] },
    { label: 'Lock in reverse order', calls: ['D:run {n} backwards', 'C:run {n} backwards'] },
  ],
  reasons: [
    'C commits',
    'D commits',
    'C aborts',
    'D aborts',
    'aborts * alone',
    'presumes abort',
    'makes * wait',
    'P1 asks for the decision',
  ],
  idleTimers: [{ event: 'aborts * alone', says: '{machine} aborts the open transaction' }],
  questions: [
    {
      question: 'If a coordinator crashes after the votes, what happens to the next transaction?',
      answer:
        'It waits. The participants have voted YES, so they may not decide alone, and keep their locks until C restarts.',
      steps: ['C:run 1', { after: 'P3 sends YES', do: 'crash:C' }, { afterMs: 20, do: 'D:run 2' }],
      shows: ['is blocked until C restarts', 'waits for the lock on a', '[Restart C]'],
    },
    {
      question: 'Can you make two transactions deadlock?',
      answer:
        'Yes, if they start together and lock in opposite orders. No participant sees the whole cycle, so a timeout aborts one transaction. The other then gets its locks and commits.',
      steps: ['C:run 1', { afterMs: 1, do: 'D:run 2 backwards' }],
      shows: ['T1*: aborted after a deadlock', 'T2*: committed', '↳ P1 aborts T1 alone'],
    },
  ],
  deadEnds: [
    {
      when: 'is blocked until * restarts',
      says: 'Only {machine} can tell the participants the outcome.',
      remedy: { label: 'Restart {machine}', do: 'reboot:{machine}' },
    },
  ],
  // The stage shows these records, and without their marks both phases fit the Diagram.
  omittedMarks: ['P* begins log'],
  // A transaction has eighteen messages, which cross the cable one at a time.
  crossingSeconds: 0.38,
}
