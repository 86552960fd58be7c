import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'frame' },
  otherAnswers: [
    { prediction: 'useful', parameters: { frameBytes: 100 }, answer: /^About 6/ },
    { prediction: 'capture', parameters: { access: 'oracle' }, answer: /no clear/ },
  ],
}
