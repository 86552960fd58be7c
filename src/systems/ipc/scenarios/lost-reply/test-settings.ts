import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'unfiltered', parameters: { duplicateTable: 'kept' }, answer: /^Nothing/ },
    { prediction: 'rebooted', parameters: { binding: 'checked' }, answer: /^Once/ },
  ],
}
