import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { trips: 10 },
  otherAnswers: [
    { prediction: 'flat', parameters: { nesting: 'on' }, answer: /stays/ },
    { prediction: 'top-abort', parameters: { childCommit: 'at-once' }, answer: /^Yes/ },
  ],
}
