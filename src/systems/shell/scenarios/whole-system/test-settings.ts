import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [{ prediction: 'build', parameters: { diskKB: 1 }, answer: /^It fails/ }],
  scale: { pool: 80 },
}
