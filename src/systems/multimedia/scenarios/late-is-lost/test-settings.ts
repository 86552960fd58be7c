import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { frames: 500 },
  otherAnswers: [
    { prediction: 'reliable', parameters: { playoutMs: 300 }, answer: /^None/ },
    { prediction: 'key', parameters: { keyframeEvery: 11 }, answer: /^One/ },
    { prediction: 'batch', parameters: { processors: 2 }, answer: /^No/ },
    { prediction: 'batch', parameters: { realTimeClass: 'on' }, answer: /^No/ },
  ],
}
