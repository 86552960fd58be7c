import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'gap', parameters: { ordering: 'off' }, answer: /^It delivers/ },
    { prediction: 'survives', parameters: { resilience: 1 }, answer: /including C1/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:R1', '0ms:crash:R4', '0ms:crash:R5'],
      expected: {
        framesPerBroadcast: null,
        framesInAllPerBroadcast: null,
        payloadCopies: null,
        broadcastMs: null,
        retransmitRequests: 0,
        orderViolations: null,
        messagesLost: null,
      },
    },
    {
      faults: ['50ms:crash:R1', '50ms:crash:R4', '50ms:crash:R5'],
      expected: {
        framesPerBroadcast: 'higher',
        framesInAllPerBroadcast: 'higher',
        payloadCopies: 'higher',
        broadcastMs: { notHealth: 'of the delivered message' },
        retransmitRequests: 0,
        orderViolations: null,
        messagesLost: null,
      },
    },
  ],
  causes: [
    {
      claim: 'the sequencer gives one order',
      metric: 'orderViolations',
      effect: 'lowers',
      with: { parameters: { lossPercent: 0 } },
      without: { parameters: { ordering: 'off' } },
    },
    {
      claim: 'BB sends the payload once',
      metric: 'payloadCopies',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { lossPercent: 0, ordering: 'bb' } },
      without: { parameters: { ordering: 'pb' } },
    },
    {
      claim: 'only loss causes negative acknowledgements',
      metric: 'retransmitRequests',
      effect: 'raises',
      with: {},
      without: { parameters: { lossPercent: 0 } },
    },
    {
      claim: 'storing before delivery survives the crash',
      metric: 'messagesLost',
      effect: 'lowers',
      with: { parameters: { lossPercent: 0, happens: 'sequencer-crashes', resilience: 1 } },
      without: { parameters: { acks: 'not-awaited' } },
    },
    {
      claim: 'resilience costs frames',
      metric: 'framesPerBroadcast',
      effect: 'raises',
      factor: 2,
      with: { parameters: { lossPercent: 0, resilience: 1 } },
      without: { parameters: { resilience: 0 } },
    },
  ],
}
