import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'twice',
      parameters: { intentions: 'relative' },
      answer: /^Something/,
    },
    { prediction: 'relative', parameters: { intentions: 'absolute' }, answer: /^None/ },
  ],
}
