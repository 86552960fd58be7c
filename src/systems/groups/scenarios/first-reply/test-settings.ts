import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    {
      prediction: 'missed',
      parameters: { serviceSpreadMs: 50, retransmitMs: 20 },
      seed: 7,
      answer: /^After/,
    },
    { prediction: 'slow', parameters: { members: 5, lossPercent: 20 }, answer: /^Never/ },
  ],
}
