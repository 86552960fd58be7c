import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { frames: 500 },
  otherAnswers: [
    { prediction: 'reliable', parameters: { playoutMs: 300 }, answer: /^No frame/ },
    { prediction: 'key', parameters: { keyframeEvery: 11 }, answer: /^One/ },
  ],
  outage: [
    {
      faults: ['10ms:crash:A'],
      expected: {
        lateBlocksPercent: 100,
        gapMaxMs: 2000,
        jitterP95Ms: null,
        framesSpoiled: 50,
        retransmissions: 0,
      },
    },
    {
      faults: ['900ms:crash:B'],
      expected: {
        lateBlocksPercent: null,
        gapMaxMs: null,
        jitterP95Ms: null,
        framesSpoiled: null,
        retransmissions: 0,
      },
    },
  ],
  causes: [
    {
      claim: 'a longer playout delay hides more jitter',
      metric: 'framesSpoiled',
      effect: 'lowers',
      with: {
        parameters: { lossPercent: 0, playoutMs: 500 },
        faults: ['0ms:delay:A.camera/frame11/DATA.1=45000'],
      },
      without: { parameters: { playoutMs: 40 } },
    },
    {
      claim: 'bulk traffic on Ethernet causes jitter',
      metric: 'jitterP95Ms',
      effect: 'raises',
      factor: 10,
      with: { parameters: { lossPercent: 0, bulk: 4, frames: 30 } },
      without: { parameters: { bulk: 0 } },
    },
    {
      claim: 'the timed token’s reservation limits jitter',
      metric: 'jitterP95Ms',
      effect: 'lowers',
      factor: 1.5,
      with: { parameters: { lossPercent: 0, bulk: 4, frames: 30, network: 'fddi' } },
      without: { overrides: { network: { synchronousMs: 0 } } },
    },
    {
      claim: 'in-order delivery blocks later frames',
      metric: 'framesSpoiled',
      effect: 'raises',
      factor: 2,
      with: {
        parameters: { lossPercent: 0, delivery: 'reliable' },
        faults: ['0ms:lose:A.camera/frame11/DATA.1'],
      },
      without: { parameters: { delivery: 'real-time' } },
    },
    {
      claim: 'difference frames spread one loss',
      metric: 'framesSpoiled',
      effect: 'raises',
      factor: 10,
      with: {
        parameters: { lossPercent: 0, compressionRatio: 10 },
        faults: ['0ms:lose:A.camera/frame11/DATA.1'],
      },
      without: { parameters: { keyframeEvery: 1 } },
    },
    {
      claim: 'the compiler’s time slices delay the decoder',
      metric: 'framesSpoiled',
      effect: 'raises',
      with: { parameters: { lossPercent: 0, compilation: 'on', realTimeClass: 'off' } },
      without: { parameters: { realTimeClass: 'on' } },
    },
  ],
}
