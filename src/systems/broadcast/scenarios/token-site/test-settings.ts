import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    {
      prediction: 'frames',
      parameters: { broadcastsPerSecond: 1 },
      answer: /^Three/,
    },
    {
      prediction: 'survives',
      parameters: { delivery: 'at-once' },
      answer: /^Only R1/,
    },
  ],
}
