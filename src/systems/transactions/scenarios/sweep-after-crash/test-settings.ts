import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { sessions: 10 },
  otherAnswers: [
    { prediction: 'links', parameters: { failure: 'crash', cleanup: 'off' }, answer: /^None/ },
    { prediction: 'leak', parameters: { cleanup: 'on' }, answer: /^All are/ },
  ],
}
