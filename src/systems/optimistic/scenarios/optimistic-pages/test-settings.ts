import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 20 },
  otherAnswers: [
    { prediction: 'lost', parameters: { validation: 'reads-and-writes' }, answer: /^2/ },
    { prediction: 'odds', parameters: { pagesTouched: 8, rounds: 5 }, answer: /^Most/ },
  ],
}
