import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'slower',
      parameters: { protocol: 'stop-and-wait' },
      answer: /nearly/,
    },
    {
      prediction: 'resent',
      parameters: { onError: 'selective' },
      answer: /^Nine/,
    },
  ],
  outage: [
    outage(['100ms:crash:F'], {
      loadMs: null,
      throughputKBps: null,
      clientCpuMs: null,
      serverCpuMs: null,
      slowdownRatio: null,
      packetsResent: 0,
      acksSent: 0,
      packetsSent: 'lower',
      retransmissions: 'higher',
    }),
  ],
  causes: [
    lowers('loadMs', 'overlapped copies make a blast faster', {
      factor: 1.5,
      without: { parameters: { protocol: 'stop-and-wait' } },
    }),
    raises('packetsResent', 'go-back-N resends everything after the gap', {
      factor: 25,
      with: { faults: ['0ms:lose:W.loader/send1/DATA.40'] },
      without: { parameters: { onError: 'selective' } },
    }),
    lowers('packetsResent', 'a small window prevents overrun', {
      factor: 5,
      with: { parameters: { protocol: 'window' }, faults: ['0ms:slow:W=20'] },
      without: { parameters: { protocol: 'blast' } },
    }),
  ],
}
