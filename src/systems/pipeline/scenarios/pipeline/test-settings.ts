import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'makespan', parameters: { formatMs: 15 }, answer: /^About half/ },
    { prediction: 'restart', parameters: { records: 10 }, answer: /^Nothing/ },
  ],
}
