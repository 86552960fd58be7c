import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'moved-names', parameters: { hintCheck: 'trusted' }, answer: /^F1 opens/ },
    { prediction: 'central', parameters: { scheme: 'multicast' }, answer: /^Yes/ },
  ],
}
