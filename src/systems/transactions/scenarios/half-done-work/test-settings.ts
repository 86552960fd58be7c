import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'states', parameters: { failure: 'disk' }, answer: /^Two/ },
    { prediction: 'cut', parameters: { atomic: 'on' }, answer: /finished/ },
  ],
}
