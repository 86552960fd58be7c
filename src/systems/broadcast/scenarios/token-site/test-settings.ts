import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    {
      prediction: 'frames',
      parameters: { broadcastsPerSecond: 1 },
      answer: /^Three/,
    },
    {
      prediction: 'survives',
      parameters: { delivery: 'at-once' },
      answer: /^Only R1, before/,
    },
  ],
  outage: [
    {
      faults: ['0ms:crash:R1', '0ms:crash:R4', '0ms:crash:R5'],
      expected: {
        framesPerBroadcast: null,
        framesInAllPerBroadcast: null,
        deliveryDelayMs: null,
        nacks: 0,
        reformations: 0,
        messagesLost: null,
      },
    },
    {
      faults: ['50ms:crash:R1', '50ms:crash:R2', '50ms:crash:R3', '50ms:crash:R4', '50ms:crash:R5'],
      expected: {
        framesPerBroadcast: { notHealth: 'of the delivered messages' },
        framesInAllPerBroadcast: { notHealth: 'of the delivered messages' },
        deliveryDelayMs: { notHealth: 'of the delivered messages' },
        nacks: { notHealth: 'work done' },
        reformations: 0,
        messagesLost: null,
      },
    },
  ],
  causes: [
    {
      claim: 'the next ACK saves the CONFIRM',
      metric: 'framesPerBroadcast',
      effect: 'lowers',
      factor: 1.5,
      with: { parameters: { lossPercent: 0 } },
      without: { parameters: { broadcastsPerSecond: 1 } },
    },
    {
      claim: 'only a gap causes a NACK',
      metric: 'nacks',
      effect: 'raises',
      with: {},
      without: { parameters: { lossPercent: 0 } },
    },
    {
      claim: 'holding a message back keeps the logs equal',
      metric: 'messagesLost',
      effect: 'lowers',
      with: { parameters: { lossPercent: 0, happens: 'token-site-crashes', resilience: 2 } },
      without: { parameters: { delivery: 'at-once' } },
    },
    {
      claim: 'more resilience delays delivery',
      metric: 'deliveryDelayMs',
      effect: 'raises',
      factor: 1.5,
      with: { parameters: { lossPercent: 0, resilience: 3 } },
      without: { parameters: { resilience: 1 } },
    },
    {
      claim: 'the majority rule prevents a split brain',
      metric: 'messagesLost',
      effect: 'lowers',
      with: { parameters: { happens: 'partition' } },
      without: { parameters: { majority: 'not-required' } },
    },
  ],
}
