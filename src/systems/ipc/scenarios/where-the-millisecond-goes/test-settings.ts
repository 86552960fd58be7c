import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'null-call', parameters: { protocolMicros: 1000 }, answer: /^More/ },
    {
      prediction: 'free-wire',
      parameters: { protocolMicros: 50, schedulingMicros: 50 },
      answer: /^Remove/,
    },
  ],
}
