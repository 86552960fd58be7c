import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'frames', parameters: { transport: 'group' }, answer: /^Nine/ },
    { prediction: 'bystander', parameters: { filter: 'exact' }, answer: /^Nothing/ },
  ],
}
