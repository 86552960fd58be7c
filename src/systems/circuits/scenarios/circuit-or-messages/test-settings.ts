import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'frames', parameters: { transport: 'circuit' }, answer: /^Four/ },
    { prediction: 'half-open', parameters: { keepalive: 'on' }, answer: /frees them/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:B'],
      expected: {
        framesPerRequest: null,
        setupMs: null,
        transferMs: null,
        bytesCopied: 0,
        buffersHeld: 0,
        straddles: 0,
      },
    },
    {
      parameters: { workload: 'file-transfer' },
      faults: ['5ms:crash:B'],
      expected: {
        framesPerRequest: null,
        transferMs: null,
        buffersHeld: 0,
        bytesCopied: { notHealth: 'work done' },
        straddles: { notHealth: 'a property of the frames' },
        setupMs: { notHealth: 'set-up had finished' },
      },
    },
  ],
  causes: [
    {
      claim: 'a circuit needs set-up',
      metric: 'setupMs',
      effect: 'raises',
      factor: 10,
      with: {},
      without: { parameters: { transport: 'message' } },
    },
    {
      claim: 'a byte stream needs an extra copy',
      metric: 'bytesCopied',
      effect: 'raises',
      with: {},
      without: { parameters: { transport: 'message' } },
    },
    {
      claim: 'a byte stream mixes writes in a packet',
      metric: 'straddles',
      effect: 'raises',
      with: {},
      without: { parameters: { transport: 'message' } },
    },
    {
      claim: 'opening and closing cost frames',
      metric: 'framesPerRequest',
      effect: 'raises',
      factor: 2,
      with: { parameters: { workload: 'question-and-answer' } },
      without: { parameters: { transport: 'message' } },
    },
    {
      claim: 'a circuit fills its packets in a long transfer',
      metric: 'framesPerRequest',
      effect: 'lowers',
      with: { parameters: { workload: 'file-transfer' } },
      without: { parameters: { transport: 'message' } },
    },
    {
      claim: 'keepalive ends a half-open circuit',
      metric: 'buffersHeld',
      effect: 'lowers',
      with: { parameters: { workload: 'remote-login' }, faults: ['50ms:reboot:A'] },
      without: { parameters: { keepalive: 'off' } },
    },
  ],
}
