import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 2200 },
  scale: { messagesPerCall: 100 },
  otherAnswers: [
    { prediction: 'size', parameters: { packetBytes: 532 }, answer: /same time/ },
    { prediction: 'reboot', parameters: { service: 'datagram' }, answer: /^All/ },
  ],
  outage: [
    {
      parameters: { service: 'circuit' },
      faults: ['0ms:crash:GA'],
      expected: {
        deliveryMs: null,
        setupMs: null,
        deliveryErrors: null,
        bytesDelivered: 0,
        packetsDiscarded: 0,
        reroutes: 0,
        headerOverheadPercent: 100,
      },
    },
    {
      faults: ['5s:crash:B'],
      expected: {
        setupMs: null,
        packetsDiscarded: 0,
        reroutes: 0,
        bytesDelivered: 'lower',
        deliveryErrors: 7,
        deliveryMs: { notHealth: 'describes the messages that arrived' },
        headerOverheadPercent: { notHealth: 'a property of the frames' },
      },
    },
  ],
  causes: [
    {
      claim: 'every line adds a transmission time',
      metric: 'deliveryMs',
      effect: 'raises',
      factor: 3.5,
      with: {},
      without: { parameters: { hops: 1 } },
    },
    {
      claim: 'small packets let the lines work in parallel',
      metric: 'deliveryMs',
      effect: 'lowers',
      factor: 1.7,
      with: { parameters: { packetBytes: 133 } },
      without: { parameters: { packetBytes: 532 } },
    },
    {
      claim: 'a circuit has shorter headers',
      metric: 'headerOverheadPercent',
      effect: 'lowers',
      with: { parameters: { service: 'circuit' } },
      without: { parameters: { service: 'datagram' } },
    },
    {
      claim: 'state in the gateways makes a reboot fatal',
      metric: 'bytesDelivered',
      effect: 'lowers',
      factor: 5,
      with: { parameters: { service: 'circuit' }, faults: ['2.9s:reboot:G2'] },
      without: { parameters: { service: 'datagram' } },
    },
    {
      claim: 'a routing loop runs into the hop limit',
      metric: 'packetsDiscarded',
      effect: 'raises',
      with: { parameters: { routes: 'loop' } },
      without: { parameters: { routes: 'correct' } },
    },
  ],
}
