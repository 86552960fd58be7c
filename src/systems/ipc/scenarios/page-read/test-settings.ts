import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    {
      prediction: 'frames',
      parameters: { pageBytes: 4096 },
      answer: /^More/,
    },
    { prediction: 'wire', parameters: { pageBytes: 4096 }, answer: /half/ },
  ],
}
