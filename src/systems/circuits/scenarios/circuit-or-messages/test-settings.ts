import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'frames', parameters: { transport: 'circuit' }, answer: /^Four/ },
    { prediction: 'half-open', parameters: { keepalive: 'on' }, answer: /unanswered/ },
  ],
  outage: [
    outage(['0ms:crash:B'], {
      framesPerRequest: null,
      setupMs: null,
      transferMs: null,
      bytesCopied: 0,
      buffersHeld: 0,
      buffersFreedMs: null,
      straddles: 0,
    }),
    {
      parameters: { workload: 'file-transfer' },
      faults: ['5ms:crash:B'],
      expected: {
        framesPerRequest: null,
        transferMs: null,
        buffersHeld: 0,
        bytesCopied: { notHealth: 'work done' },
        straddles: { notHealth: 'a property of the frames' },
        buffersFreedMs: null,
        setupMs: { notHealth: 'set-up had finished' },
      },
    },
  ],
  causes: [
    raises('setupMs', 'a circuit needs set-up', {
      factor: 10,
      without: { parameters: { transport: 'message' } },
    }),
    raises('bytesCopied', 'a byte stream needs an extra copy', {
      without: { parameters: { transport: 'message' } },
    }),
    raises('straddles', 'a byte stream mixes writes in a packet', {
      without: { parameters: { transport: 'message' } },
    }),
    raises('framesPerRequest', 'opening and closing cost frames', {
      factor: 2,
      with: { parameters: { workload: 'question-and-answer' } },
      without: { parameters: { transport: 'message' } },
    }),
    lowers('framesPerRequest', 'a circuit fills its packets in a long transfer', {
      with: { parameters: { workload: 'file-transfer' } },
      without: { parameters: { transport: 'message' } },
    }),
    lowers('buffersHeld', 'keepalive ends a half-open circuit', {
      with: { parameters: { workload: 'remote-login' }, faults: ['50ms:reboot:A'] },
      without: { parameters: { keepalive: 'off' } },
    }),
  ],
}
