import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { requests: 20 },
  otherAnswers: [
    { prediction: 'moved', parameters: { dialect: 'v' }, answer: /^It fails/ },
    { prediction: 'crash', parameters: { dialect: 'all' }, answer: /was executed/ },
  ],
}
