import { outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

const ROUND = { parameters: { transfers: '1' }, seed: 217 }
const SLOW_MARKER = { seed: 268, faults: ['0ms:delay:B1/marker.1@B2=4ms'] }

export const settings: TestSettings = {
  byHand: [
    { faults: ['0ms:delay:B1/transfer.1=20ms', '0ms:call:B1:transfer B2', '1ms:call:B1:snapshot'] },
  ],
  outage: [
    outage(['500us:crash:B3'], {
      total: null,
      transit: null,
      last_transfer: null,
      markers: 'lower',
      messagesSent: 'lower',
    }),
  ],
  causes: [
    raises('total', 'recording the channels finds the money in transit', {
      with: ROUND,
      without: { parameters: { recording: 'off' } },
    }),
    raises('total', 'a transfer that overtakes a marker is counted twice', {
      factor: 1.03,
      with: { ...SLOW_MARKER, parameters: { transfers: '1', channels: 'unordered' } },
      without: { parameters: { channels: 'fifo' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'channel', parameters: { markers: 'late' }, answer: /^In the channel/ },
    { prediction: 'overtake', parameters: { channels: 'fifo' }, answer: /^Exactly/ },
  ],
}
