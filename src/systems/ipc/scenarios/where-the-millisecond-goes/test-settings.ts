import { outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'free-wire',
      parameters: { protocolMicros: 50, schedulingMicros: 50 },
      answer: /^Almost/,
    },
  ],
  outage: [
    outage(['0ms:crash:S'], {
      nullRpcMs: null,
      hardwareMs: null,
      schedulingMs: null,
      protocolMs: null,
      messagesPerSecond: null,
      retransmissions: 'higher',
      frameMicros: { notHealth: 'a property of the frames' },
      instructionsInBudget: { notHealth: 'an input' },
    }),
    outage(['1.5ms:crash:S'], {
      messagesPerSecond: 'lower',
      schedulingMs: 'higher',
      protocolMs: 'higher',
      retransmissions: 'higher',
      nullRpcMs: { notHealth: 'describes the calls that succeeded' },
      hardwareMs: { notHealth: 'describes the calls that succeeded' },
      frameMicros: { notHealth: 'a property of the frames' },
      instructionsInBudget: { notHealth: 'an input' },
    }),
  ],
  causes: [
    raises('nullRpcMs', 'software dominates the latency', {
      factor: 2.5,
      without: { parameters: { protocolMicros: 50, schedulingMicros: 20 } },
    }),
    raises('nullRpcMs', 'a faster network saves the hardware’s share', {
      factor: 1.35,
      without: { parameters: { hardwareMicros: 0 } },
    }),
  ],
}
