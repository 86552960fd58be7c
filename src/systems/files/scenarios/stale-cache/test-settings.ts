import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'unchanged',
      parameters: { policy: 'check-on-open' },
      answer: /^On every/,
    },
    { prediction: 'silent', parameters: { restart: 'announced' }, answer: /^Version 2/ },
  ],
}
