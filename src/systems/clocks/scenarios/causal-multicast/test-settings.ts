import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

const SLOW = ['0ms:delay:P1/post.1@P3=12000']

export const settings: TestSettings = {
  byHand: [
    {
      faults: [
        '0ms:delay:*@P3=40ms',
        '1ms:call:P1:multicast X',
        '15ms:call:P2:multicast Y',
        '20ms:call:P1:multicast Z',
      ],
    },
  ],
  outage: [
    outage(['0ms:lose:P1/post.1@P3'], {
      held_back: 2,
      still_held: 2,
      notice_arrival: { text: 'held back' },
      early_deliveries: { notHealth: 'Holding a message back for ever is safe.' },
      messagesSent: { notHealth: 'Nothing is retransmitted.' },
    }),
  ],
  causes: [
    lowers('early_deliveries', 'waiting for causes keeps a reply behind its question', {
      with: { faults: SLOW },
      without: { parameters: { causes: 'off' } },
    }),
    lowers('still_held', 'rechecking the queue releases the reply', {
      with: { faults: SLOW },
      without: { parameters: { recheck: 'off' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'concurrent', parameters: {}, seed: 8, answer: /2,1,0/ },
    { prediction: 'loss', parameters: { causes: 'off', fifo: 'off' }, answer: /then the reply/ },
  ],
}
