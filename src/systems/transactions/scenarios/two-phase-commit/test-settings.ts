import { changes, lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'restart', parameters: { noVotes: 1 }, answer: /then aborts/ },
    { prediction: 'blocking', parameters: { forceMs: 5 }, answer: /^They commit/ },
  ],
  byHand: [
    {
      faults: [
        '100ms:call:C:write T a',
        '120ms:call:C:write T b',
        '140ms:call:C:write T c',
        '160ms:call:C:commit T',
      ],
    },
  ],
  outage: [
    outage(['100ms:crash:C'], {
      messagesSent: { notHealth: 'It measures work done.' },
      forcedWrites: { notHealth: 'It measures work done.' },
      commitMs: null,
      participantState: { text: 'in-doubt' },
      decisionsDiffering: 0,
    }),
    outage(['70ms:wreck:P1/disk'], {
      messagesSent: { notHealth: 'It measures work done.' },
      forcedWrites: { notHealth: 'It measures work done.' },
      commitMs: null,
      participantState: { text: 'aborted' },
      decisionsDiffering: 0,
    }),
  ],
  causes: [
    changes('participantState', 'one NO aborts the transaction', {
      with: { parameters: { noVotes: 1 } },
      without: { parameters: { noVotes: 0 } },
    }),
    lowers('commitMs', 'a multicast overlaps the log writes', {
      with: { parameters: { transport: 'group' } },
      without: { parameters: { transport: 'unicast' } },
    }),
    lowers('commitMs', 'parallel calls overlap the log writes', {
      with: { parameters: { fanOut: 'parallel' } },
      without: { parameters: { fanOut: 'sequential' } },
    }),
    lowers('forcedWrites', 'a reader logs nothing', {
      with: { parameters: { readOnly: 1 } },
      without: { parameters: { readOnly: 0 } },
    }),
    changes('participantState', 'opposite lock orders abort the transactions', {
      with: { parameters: { happens: 'deadlock' } },
      without: { parameters: { happens: 'nothing' } },
    }),
  ],
}
