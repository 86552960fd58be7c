import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'lost', parameters: { nicBuffers: 16 }, answer: /^None/ },
    { prediction: 'jitter', parameters: { members: 64 }, answer: /^About half/ },
  ],
  outage: [
    {
      faults: ['0ms:cut:cable=15'],
      expected: {
        repliesLostPercent: null,
        repliesLost: 0,
        wireDrainMs: null,
        bufferPeak: 0,
        firstReplyMs: null,
        kthReplyMs: null,
        allRepliesMs: null,
      },
    },
    {
      faults: ['4ms:crash:A'],
      expected: {
        repliesLostPercent: null,
        repliesLost: 0,
        wireDrainMs: { notHealth: 'use of the cable' },
        bufferPeak: 'lower',
        firstReplyMs: null,
        kthReplyMs: null,
        allRepliesMs: null,
      },
    },
  ],
  causes: [
    {
      claim: 'the receiver’s speed is the bottleneck',
      metric: 'repliesLost',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { drainMicros: 100 } },
    },
    {
      claim: 'buffers hold a burst',
      metric: 'repliesLost',
      effect: 'lowers',
      with: { parameters: { nicBuffers: 16 } },
      without: { parameters: { nicBuffers: 2 } },
    },
    {
      claim: 'jitter spreads a burst',
      metric: 'repliesLost',
      effect: 'lowers',
      factor: 3,
      with: { parameters: { jitter: 'on', replyJitterMs: 30 } },
      without: { parameters: { jitter: 'off' } },
    },
    {
      claim: 'jitter costs latency',
      metric: 'allRepliesMs',
      effect: 'raises',
      factor: 3,
      with: { parameters: { jitter: 'on', replyJitterMs: 30 } },
      without: { parameters: { jitter: 'off' } },
    },
    {
      claim: 'a larger group needs more jitter',
      metric: 'repliesLostPercent',
      effect: 'raises',
      factor: 2,
      with: { parameters: { jitter: 'on', replyJitterMs: 30, members: 64 } },
      without: { parameters: { members: 16 } },
    },
  ],
}
