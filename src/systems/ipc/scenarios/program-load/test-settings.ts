import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'slower',
      parameters: { protocol: 'stop-and-wait' },
      answer: /nearly/,
    },
    {
      prediction: 'resent',
      parameters: { onError: 'selective' },
      answer: /^Only/,
    },
  ],
  outage: [
    {
      faults: ['100ms:crash:F'],
      expected: {
        loadMs: null,
        throughputKBps: null,
        clientCpuMs: null,
        serverCpuMs: null,
        slowdownRatio: null,
        packetsResent: 0,
        acksSent: 0,
        packetsSent: 'lower',
        retransmissions: 'higher',
      },
    },
  ],
  causes: [
    {
      claim: 'overlapped copies make a blast faster',
      metric: 'loadMs',
      effect: 'lowers',
      factor: 1.5,
      with: {},
      without: { parameters: { protocol: 'stop-and-wait' } },
    },
    {
      claim: 'go-back-N resends everything after the gap',
      metric: 'packetsResent',
      effect: 'raises',
      factor: 25,
      with: { faults: ['0ms:lose:W.loader/send1/DATA.40'] },
      without: { parameters: { onError: 'selective' } },
    },
    {
      claim: 'a small window prevents overrun',
      metric: 'packetsResent',
      effect: 'lowers',
      factor: 5,
      with: { parameters: { protocol: 'window' }, faults: ['0ms:slow:W=20'] },
      without: { parameters: { protocol: 'blast' } },
    },
  ],
}
