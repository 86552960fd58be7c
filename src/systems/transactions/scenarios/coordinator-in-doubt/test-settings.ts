import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'unilateral', parameters: { participant: 'patient' }, answer: /^Yes/ },
    { prediction: 'held', parameters: { crashPoint: 'after-one-decision' }, answer: /^About/ },
  ],
}
