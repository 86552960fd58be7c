import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { broadcasts: 70 },
  otherAnswers: [
    { prediction: 'count', parameters: { topology: 'tree' }, answer: /^7/ },
    { prediction: 'stale', parameters: { updates: 'on' }, answer: /^None/ },
  ],
  outage: [
    outage(['0ms:crash:G1'], {
      duplicatesReceived: null,
      deliveryErrors: null,
      broadcastMs: null,
      transmissions: 0,
      packetsDiscarded: 0,
    }),
    outage(['4s:crash:G2', '4s:crash:G3'], {
      broadcastMs: null,
      duplicatesReceived: 0,
      transmissions: 2,
      deliveryErrors: 7,
      packetsDiscarded: 0,
    }),
  ],
  causes: [
    lowers('transmissions', 'the reverse-path check stops copies from circling', {
      factor: 2,
      without: { parameters: { algorithm: 'flood' } },
    }),
    raises('duplicatesReceived', 'loops cause the redundant copies', {
      without: { parameters: { topology: 'tree' } },
    }),
    lowers('duplicatesReceived', 'forwarding only to children removes redundant copies', {
      with: { parameters: { algorithm: 'extended' } },
      without: { parameters: { algorithm: 'basic' } },
    }),
    raises('deliveryErrors', 'a stale table makes gateways miss the broadcast', {
      with: { parameters: { updates: 'one' }, faults: ['1.5s:cut:G2-G4=0'] },
      without: { parameters: { updates: 'on' } },
    }),
  ],
}
