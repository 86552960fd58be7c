import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    outage(['0ms:crash:R1', '0ms:crash:R4', '0ms:crash:R5'], {
      framesPerBroadcast: null,
      framesInAllPerBroadcast: null,
      deliveryDelayMs: null,
      nacks: 0,
      fewestDeliveries: 'lower',
      reformations: 0,
      messagesLost: null,
    }),
    outage(['50ms:crash:R1', '50ms:crash:R2', '50ms:crash:R3', '50ms:crash:R4', '50ms:crash:R5'], {
      framesPerBroadcast: { notHealth: 'of the delivered messages' },
      framesInAllPerBroadcast: { notHealth: 'of the delivered messages' },
      deliveryDelayMs: { notHealth: 'of the delivered messages' },
      nacks: { notHealth: 'work done' },
      fewestDeliveries: 'lower',
      reformations: 0,
      messagesLost: null,
    }),
  ],
  causes: [
    lowers('framesPerBroadcast', 'the next ACK saves the CONFIRM', {
      factor: 1.5,
      with: { parameters: { lossPercent: 0 } },
      without: { parameters: { broadcastsPerSecond: 1 } },
    }),
    raises('nacks', 'only a gap causes a NACK', { without: { parameters: { lossPercent: 0 } } }),
    lowers('messagesLost', 'holding a message back keeps the logs equal', {
      with: { parameters: { lossPercent: 0, happens: 'token-site-crashes', resilience: 2 } },
      without: { parameters: { delivery: 'at-once' } },
    }),
    raises('deliveryDelayMs', 'more resilience delays delivery', {
      factor: 1.5,
      with: { parameters: { lossPercent: 0, resilience: 3 } },
      without: { parameters: { resilience: 1 } },
    }),
    lowers('messagesLost', 'the majority rule prevents a split brain', {
      with: { parameters: { happens: 'partition' } },
      without: { parameters: { majority: 'not-required' } },
    }),
  ],
}
