import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'page',
      parameters: { cache: 'warm' },
      answer: /^About 6/,
    },
    {
      prediction: 'crossover',
      parameters: { clients: 2 },
      answer: /^D/,
    },
  ],
}
