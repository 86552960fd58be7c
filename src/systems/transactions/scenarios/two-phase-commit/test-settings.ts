import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'restart', parameters: { noVotes: 1 }, answer: /^It aborts/ },
    { prediction: 'blocking', parameters: { forceMs: 5 }, answer: /^They commit/ },
  ],
  outage: [
    {
      faults: ['100ms:crash:C'],
      expected: {
        messagesSent: { notHealth: 'It measures work done.' },
        forcedWrites: { notHealth: 'It measures work done.' },
        commitMs: null,
        participantState: { text: 'in-doubt' },
        decisionsDiffering: 0,
      },
    },
    {
      faults: ['70ms:wreck:P1/disk'],
      expected: {
        messagesSent: { notHealth: 'It measures work done.' },
        forcedWrites: { notHealth: 'It measures work done.' },
        commitMs: null,
        participantState: { text: 'aborted' },
        decisionsDiffering: 0,
      },
    },
  ],
  causes: [
    {
      claim: 'one NO aborts the transaction',
      metric: 'participantState',
      effect: 'changes',
      with: { parameters: { noVotes: 1 } },
      without: { parameters: { noVotes: 0 } },
    },
    {
      claim: 'a multicast overlaps the log writes',
      metric: 'commitMs',
      effect: 'lowers',
      with: { parameters: { transport: 'group' } },
      without: { parameters: { transport: 'unicast' } },
    },
    {
      claim: 'parallel calls overlap the log writes',
      metric: 'commitMs',
      effect: 'lowers',
      with: { parameters: { fanOut: 'parallel' } },
      without: { parameters: { fanOut: 'sequential' } },
    },
    {
      claim: 'a reader logs nothing',
      metric: 'forcedWrites',
      effect: 'lowers',
      with: { parameters: { readOnly: 1 } },
      without: { parameters: { readOnly: 0 } },
    },
    {
      claim: 'opposite lock orders abort the transactions',
      metric: 'participantState',
      effect: 'changes',
      with: { parameters: { happens: 'deadlock' } },
      without: { parameters: { happens: 'nothing' } },
    },
  ],
}
