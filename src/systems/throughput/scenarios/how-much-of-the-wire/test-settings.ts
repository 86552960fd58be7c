import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { fileKB: 1000 },
  otherAnswers: [
    { prediction: 'rate', parameters: { overlap: 'off' }, answer: /^Still/ },
    { prediction: 'upgrade', parameters: { protocolMicros: 0 }, answer: /ten times/ },
  ],
  outage: [
    outage(['10ms:crash:R1'], {
      throughputMbps: null,
      aggregateMbps: null,
      wireBusyPercent: null,
      speedupRatio: null,
      packetMs: null,
      packetsResent: 'higher',
      bandwidthMbps: { notHealth: 'a property of the network' },
      packetDataBytes: { notHealth: 'a property of the frames' },
      tokenGapMaxMs: { notHealth: 'the ring still works' },
    }),
  ],
  causes: [
    lowers('throughputMbps', 'work in the hosts limits the transfer', {
      factor: 2.8,
      without: { parameters: { protocolMicros: 0, hardwareMicros: 0 } },
    }),
    raises('throughputMbps', 'overlap lets the slowest stage set the rate', {
      factor: 2,
      with: { parameters: { overlap: 'on' } },
      without: { parameters: { overlap: 'off' } },
    }),
    raises('aggregateMbps', 'a second pair uses the idle time', {
      factor: 1.8,
      with: { parameters: { pairs: 2 } },
      without: { parameters: { pairs: 1 } },
    }),
    raises('throughputMbps', 'large packets spread the protocol time', {
      factor: 3,
      without: { parameters: { packetBytes: 1000 } },
    }),
    lowers('throughputMbps', 'layers cost throughput', {
      factor: 1.5,
      with: { parameters: { network: 'eth10', protocol: 'layered' } },
      without: { parameters: { protocol: 'lean' } },
    }),
    lowers('throughputMbps', 'a slow receiver matters once it has work to do', {
      factor: 3,
      with: { parameters: { receiverMicros: 100 }, faults: ['0ms:slow:R1=1'] },
      without: { parameters: { receiverMicros: 0 } },
    }),
  ],
}
