import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { requests: 10 },
  otherAnswers: [
    { prediction: 'bare', switches: { build: 'hosted' }, answer: /^Almost/ },
    { prediction: 'monolithic', switches: { build: 'hosted' }, answer: /running/ },
    { prediction: 'isolated', switches: { build: 'monolithic' }, answer: /stop/ },
  ],
}
