import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [
    {
      prediction: 'private-or-shared',
      parameters: { jobsPerMinute: 1, jobSeconds: 1 },
      answer: /^Almost/,
    },
    { prediction: 'fresh-news', parameters: { freeProcessor: 'asks-again' }, answer: /^Often/ },
    { prediction: 'server-down', parameters: { users: 1, jobsPerMinute: 1 }, answer: /^A few/ },
  ],
}
