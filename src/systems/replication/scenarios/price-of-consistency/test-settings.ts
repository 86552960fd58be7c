import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'miss', parameters: { w: 3 }, answer: /^None/ },
    { prediction: 'inversion', parameters: { writeBack: 'on' }, answer: /^Only/ },
    { prediction: 'write-back', parameters: { writeBack: 'off' }, answer: /older/ },
  ],
}
