import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { requests: 40 },
  otherAnswers: [
    { prediction: 'race', parameters: { timeSliceMs: 50 }, answer: /^Every/ },
    { prediction: 'single', parameters: { threads: 4 }, answer: /180/ },
    {
      prediction: 'forgotten',
      parameters: { clients: 1, requests: 1, passes: 2 },
      answer: /^The other/,
    },
  ],
}
