import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { requests: 10 },
  otherAnswers: [
    { prediction: 'bare', parameters: { build: 'hosted' }, answer: /^Almost/ },
    { prediction: 'monolithic', parameters: { build: 'hosted' }, answer: /running/ },
    { prediction: 'isolated', parameters: { build: 'monolithic' }, answer: /stop/ },
  ],
}
