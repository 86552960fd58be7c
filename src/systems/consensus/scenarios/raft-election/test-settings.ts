import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  byHand: [
    { faults: ['0ms:isolate:S1,S2', '0ms:duplicate:S2/*', '1ms:call:S1:elect', '50ms:reboot:S1'] },
  ],
  outage: [
    outage(['1ms:crash:S1', '1ms:crash:S2', '1ms:crash:S3'], {
      highestTerm: 'higher',
      leadersElected: 0,
      firstTermLeaders: 0,
      finalLeaders: { text: 'nobody' },
      messagesSent: { notHealth: 'Candidates keep asking for votes.' },
    }),
  ],
  causes: [
    lowers('highestTerm', 'random timeouts end split votes', {
      with: { seed: 602, faults: ['1ms:crash:S5'] },
      without: { parameters: { randomTimeouts: 'off' } },
    }),
    lowers('firstTermLeaders', 'a saved vote prevents a second leader in the term', {
      with: { seed: 2317, faults: ['177ms:reboot:S3'] },
      without: { parameters: { saved: 'term' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'partition', parameters: { stepDown: 'off' }, answer: /^Both/ },
    { prediction: 'split', parameters: { oneVote: 'off' }, answer: /^Both/ },
  ],
}
