import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    outage(['5s:crash:B'], {
      setupMs: null,
      packetsDiscarded: 0,
      reroutes: 0,
      bytesDelivered: 'lower',
      deliveryErrors: 7,
      deliveryMs: { notHealth: 'describes the messages that arrived' },
      headerOverheadPercent: { notHealth: 'a property of the frames' },
    }),
  ],
  causes: [
    raises('deliveryMs', 'every line adds a transmission time', {
      factor: 3.5,
      without: { parameters: { hops: 1 } },
    }),
    lowers('deliveryMs', 'small packets let the lines work in parallel', {
      factor: 1.7,
      with: { parameters: { packetBytes: 133 } },
      without: { parameters: { packetBytes: 532 } },
    }),
    lowers('headerOverheadPercent', 'a circuit has shorter headers', {
      with: { parameters: { service: 'circuit' } },
      without: { parameters: { service: 'datagram' } },
    }),
    lowers('bytesDelivered', 'state in the gateways makes a reboot fatal', {
      factor: 5,
      with: { parameters: { service: 'circuit' }, faults: ['2.9s:reboot:G2'] },
      without: { parameters: { service: 'datagram' } },
    }),
    raises('packetsDiscarded', 'a routing loop runs into the hop limit', {
      with: { parameters: { routes: 'loop' } },
      without: { parameters: { routes: 'correct' } },
    }),
  ],
}
