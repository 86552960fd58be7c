import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { transactions: 10 },
  otherAnswers: [
    { prediction: 'presumed-commit', parameters: { variant: 'presumed-abort' }, answer: /^None/ },
    { prediction: 'delayed-commit', parameters: { variant: 'presumed-abort' }, answer: /own log/ },
    {
      prediction: 'three-phase',
      parameters: { variant: 'presumed-abort', forceMs: 30 },
      answer: /block/,
    },
  ],
}
