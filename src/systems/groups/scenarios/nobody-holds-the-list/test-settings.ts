import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'crash', parameters: { joinRate: 5 }, answer: /^Probes/ },
    { prediction: 'partition', parameters: { numbers: 16_000 }, answer: /^Each/ },
  ],
}
