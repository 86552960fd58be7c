import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { fileKB: 1000 },
  otherAnswers: [
    { prediction: 'rate', parameters: { overlap: 'off' }, answer: /^Still/ },
    { prediction: 'upgrade', parameters: { protocolMicros: 0 }, answer: /ten times/ },
  ],
  outage: [
    {
      faults: ['10ms:crash:R1'],
      expected: {
        throughputMbps: null,
        aggregateMbps: null,
        wireBusyPercent: null,
        speedupRatio: null,
        packetMs: null,
        packetsResent: 'higher',
        packetDataBytes: { notHealth: 'a property of the frames' },
        tokenGapMaxMs: { notHealth: 'the ring still works' },
      },
    },
  ],
  causes: [
    {
      claim: 'work in the hosts limits the transfer',
      metric: 'throughputMbps',
      effect: 'lowers',
      factor: 2.8,
      with: {},
      without: { parameters: { protocolMicros: 0, hardwareMicros: 0 } },
    },
    {
      claim: 'overlap lets the slowest stage set the rate',
      metric: 'throughputMbps',
      effect: 'raises',
      factor: 2,
      with: { parameters: { overlap: 'on' } },
      without: { parameters: { overlap: 'off' } },
    },
    {
      claim: 'a second pair uses the idle time',
      metric: 'aggregateMbps',
      effect: 'raises',
      factor: 1.8,
      with: { parameters: { pairs: 2 } },
      without: { parameters: { pairs: 1 } },
    },
    {
      claim: 'large packets spread the protocol time',
      metric: 'throughputMbps',
      effect: 'raises',
      factor: 3,
      with: {},
      without: { parameters: { packetBytes: 1000 } },
    },
    {
      claim: 'layers cost throughput',
      metric: 'throughputMbps',
      effect: 'lowers',
      factor: 1.5,
      with: { parameters: { network: 'eth10', protocol: 'layered' } },
      without: { parameters: { protocol: 'lean' } },
    },
    {
      claim: 'a slow receiver matters once it has work to do',
      metric: 'throughputMbps',
      effect: 'lowers',
      factor: 3,
      with: { parameters: { receiverMicros: 100 }, faults: ['0ms:slow:R1=1'] },
      without: { parameters: { receiverMicros: 0 } },
    },
  ],
}
