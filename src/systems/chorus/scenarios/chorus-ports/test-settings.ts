import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { messages: 50 },
  otherAnswers: [
    { prediction: 'left', parameters: { serviceMs: 1 }, answer: /handled/ },
    { prediction: 'functional', parameters: { addressing: 'broadcast' }, answer: /^All/ },
    { prediction: 'associative', parameters: { addressing: 'functional' }, answer: /^Another/ },
  ],
}
