import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'slower',
      parameters: { network: 'eth10' },
      answer: /twice/,
    },
    {
      prediction: 'resent',
      parameters: { onError: 'selective' },
      answer: /^One/,
    },
  ],
}
