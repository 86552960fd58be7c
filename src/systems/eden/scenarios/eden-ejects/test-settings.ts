import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { deliveries: 30 },
  otherAnswers: [
    { prediction: 'recovered', parameters: { checkpoint: 'each' }, answer: /m3/ },
    { prediction: 'race', parameters: { failure: 'partition' }, answer: /^Two/ },
    { prediction: 'partition', parameters: { failure: 'none' }, answer: /^One/ },
  ],
}
