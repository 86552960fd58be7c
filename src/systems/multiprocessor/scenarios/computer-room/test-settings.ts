import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { increments: 100 },
  otherAnswers: [
    { prediction: 'padding', parameters: { data: 'neighbours' }, answer: /^Some/ },
    { prediction: 'flag', parameters: { coherence: 'on' }, answer: /^1/ },
    { prediction: 'distance', parameters: { distanceMetres: 10 }, answer: /^Still/ },
  ],
}
