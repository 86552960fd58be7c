import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    {
      prediction: 'missed',
      parameters: { serviceSpreadMs: 50, retransmitMs: 20 },
      seed: 7,
      answer: /^After/,
    },
  ],
  outage: [
    {
      faults: ['0ms:cut:cable=40'],
      expected: {
        firstReplyMs: null,
        membersMissedPercent: 100,
        retransmissions: 'higher',
        repliesDiscarded: 0,
        memberState: 0,
      },
    },
    {
      parameters: { members: 1 },
      faults: ['200ms:crash:S1'],
      expected: {
        firstReplyMs: { notHealth: 'of the answered updates' },
        membersMissedPercent: 90,
        retransmissions: 'higher',
        repliesDiscarded: 0,
        memberState: null,
      },
    },
  ],
  causes: [
    {
      claim: 'loss makes replicas miss updates',
      metric: 'membersMissedPercent',
      effect: 'raises',
      with: {},
      without: { parameters: { lossPercent: 0 } },
    },
    {
      claim: 'another replica’s ACK stops the retransmission',
      metric: 'membersMissedPercent',
      effect: 'raises',
      factor: 5,
      with: {},
      without: { parameters: { members: 1 } },
    },
    {
      claim: 'duplicate filtering applies a retransmitted update once',
      metric: 'memberState',
      effect: 'lowers',
      with: { parameters: { lossPercent: 0, members: 1, serviceSpreadMs: 50, retransmitMs: 20 } },
      without: { parameters: { duplicates: 'off' } },
    },
  ],
}
