import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 310,
  values: { servers: '5', network: 'slow', skipPending: 'on' },
  buttons: [
    { label: 'Write x = {n}', calls: ['C1:write {n}'] },
    { label: 'Read x', calls: ['C2:read'] },
    // Only a leader offers this, so two rival leaders take turns.
    {
      label: '{machine} appends x = {n} itself',
      calls: ['S1', 'S2', 'S3', 'S4', 'S5'].map((server) => `${server}:write {n}`),
    },
  ],
  paceMs: 15,
  history: 'timeline',
  // One message can commit or delete several entries, so the patterns name the value. A read has none.
  reasons: [
    'commits entry * (x={argument})',
    'commits entry * (a read{argument})',
    'replaces entry * (x={argument})',
    'deletes entry * (x={argument})',
    'the write of x={argument} as a duplicate',
  ],
  questions: [
    {
      question: 'Can a server that has missed a committed write become the leader?',
      answer:
        'No. S1 stands first, but a majority has the entry, and each of those servers refuses a candidate whose log is less up to date.',
      steps: [
        'crash:S1; C1:write 1',
        { after: 'write of x=1 is committed', do: 'crash:S2; reboot:S1' },
        { afterMs: 15, do: 'fire:S1/timeout' },
        { after: 'S1 receives NO', afterMs: 10 },
      ],
      shows: ['Write x = 1: committed', 'votes against S1, because its own log is more up to date'],
    },
    {
      question:
        'Isolate the leader, and append on both sides. Then make a follower time out, and heal: how does the newest leader repair the logs?',
      answer:
        'S2’s entries never reach a majority. S3 is elected and appends, and then S4 takes over. It starts each nextIndex at the end of its own log, lowers S2’s until their logs match, and overwrites the rest.',
      steps: [
        'isolate:S2; S2:write 1; S2:write 2; fire:S3/timeout',
        { after: 'S3 becomes leader', afterMs: 25, do: 'S3:write 3; S3:write 4' },
        { after: 'S3 commits entry 2', afterMs: 50, do: 'fire:S4/timeout' },
        { after: 'S4 becomes leader', afterMs: 25, do: 'heal:cable' },
        { after: 'S2 catches up', afterMs: 15 },
      ],
      shows: [
        'S4 lowers its nextIndex for S2 to 2',
        'S4 lowers its nextIndex for S2 to 1',
        '↳ S2 replaces entry 1 (x=1)',
        '↳ S2 deletes entry 2 (x=2)',
        'x = 1*deleted',
        'x = 2*deleted',
        'x = 4*committed',
      ],
    },
  ],
}
