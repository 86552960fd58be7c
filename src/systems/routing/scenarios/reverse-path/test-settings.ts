import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 4200 },
  scale: { broadcasts: 70 },
  otherAnswers: [
    { prediction: 'count', parameters: { topology: 'tree' }, answer: /^7/ },
    { prediction: 'extended', parameters: { algorithm: 'basic' }, answer: /^At least/ },
    { prediction: 'stale', parameters: { updates: 'on' }, answer: /^Nobody/ },
  ],
}
