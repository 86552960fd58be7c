import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  byHand: [
    {
      faults: [
        '310ms:isolate:C1',
        '310ms:call:C1:write 1',
        '310ms:call:C2:read',
        '320ms:heal:cable',
      ],
    },
    // Without a majority, the leader S2 receives the same request again and again.
    {
      parameters: { servers: '5' },
      faults: ['310ms:crash:S1', '310ms:crash:S3', '310ms:crash:S4', '310ms:call:C1:write 1'],
    },
  ],
  outage: [
    outage(['1ms:crash:S1', '1ms:crash:S2'], {
      answered: 0,
      lastAnswer: null,
      conflicts: { notHealth: 'Nothing is committed.' },
      repeatedWrites: { notHealth: 'Nothing is committed.' },
      secondTerm: null,
      finalLeader: { text: 'nobody' },
      clientHistory: { notHealth: 'A history without replies is linearizable.' },
      messagesSent: { notHealth: 'The candidate and the clients keep retransmitting.' },
    }),
  ],
  causes: [
    lowers('conflicts', 'the election restriction keeps committed entries', {
      with: { seed: 197, faults: ['68ms:isolate:S1,C1', '139ms:crash:S2', '139ms:heal:cable'] },
      without: { parameters: { bug: 'no-restriction' } },
    }),
    raises('answered', 'stepping back lets a follower with a divergent log rejoin the majority', {
      with: { seed: 197, faults: ['68ms:isolate:S1,C1', '139ms:crash:S2', '139ms:heal:cable'] },
      without: { parameters: { bug: 'no-repair' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'restriction', parameters: { bug: 'no-restriction' }, answer: /^S1/ },
    { prediction: 'majority', parameters: { bug: 'no-repair' }, answer: /term 2/ },
  ],
}
