import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { frames: 500 },
  otherAnswers: [
    { prediction: 'reliable', parameters: { playoutMs: 300 }, answer: /^No frame/ },
    { prediction: 'key', parameters: { keyframeEvery: 11 }, answer: /^One/ },
  ],
  outage: [
    outage(['10ms:crash:A'], {
      lateBlocksPercent: 100,
      gapMaxMs: 2000,
      jitterP95Ms: null,
      framesSpoiled: 50,
      retransmissions: 0,
    }),
    outage(['900ms:crash:B'], {
      lateBlocksPercent: null,
      gapMaxMs: null,
      jitterP95Ms: null,
      framesSpoiled: null,
      retransmissions: 0,
    }),
  ],
  causes: [
    lowers('framesSpoiled', 'a longer playout delay hides more jitter', {
      with: {
        parameters: { lossPercent: 0, playoutMs: 500 },
        faults: ['0ms:delay:A.camera/frame11/DATA.1=45000'],
      },
      without: { parameters: { playoutMs: 40 } },
    }),
    raises('jitterP95Ms', 'bulk traffic on Ethernet causes jitter', {
      factor: 10,
      with: { parameters: { lossPercent: 0, bulk: 4, frames: 30 } },
      without: { parameters: { bulk: 0 } },
    }),
    lowers('jitterP95Ms', 'the timed token’s reservation limits jitter', {
      factor: 1.5,
      with: { parameters: { lossPercent: 0, bulk: 4, frames: 30, network: 'fddi' } },
      without: { overrides: { network: { synchronousMs: 0 } } },
    }),
    raises('framesSpoiled', 'in-order delivery blocks later frames', {
      factor: 2,
      with: {
        parameters: { lossPercent: 0, delivery: 'reliable' },
        faults: ['0ms:lose:A.camera/frame11/DATA.1'],
      },
      without: { parameters: { delivery: 'real-time' } },
    }),
    raises('framesSpoiled', 'difference frames spread one loss', {
      factor: 10,
      with: {
        parameters: { lossPercent: 0, compressionRatio: 10 },
        faults: ['0ms:lose:A.camera/frame11/DATA.1'],
      },
      without: { parameters: { keyframeEvery: 1 } },
    }),
    raises('framesSpoiled', 'the compiler’s time slices delay the decoder', {
      with: { parameters: { lossPercent: 0, compilation: 'on', realTimeClass: 'off' } },
      without: { parameters: { realTimeClass: 'on' } },
    }),
  ],
}
