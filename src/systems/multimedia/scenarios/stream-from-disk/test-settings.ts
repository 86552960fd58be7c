import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { blocks: 40 },
  otherAnswers: [
    { prediction: 'admitted', parameters: { blockKB: 128 }, answer: /^Three/ },
    { prediction: 'overload', parameters: { streams: 3 }, answer: /^Nobody/ },
  ],
}
