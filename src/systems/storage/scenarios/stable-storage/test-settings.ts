import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'concurrent', parameters: { copies: 'one-after-the-other' }, answer: /^100/ },
    { prediction: 'between', parameters: { cutAfter: 1 }, answer: /^100/ },
  ],
}
