import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 5000 },
  otherAnswers: [
    { prediction: 'first-response', parameters: { happens: 'nothing' }, answer: /^On H6/ },
    { prediction: 'five-at-once', parameters: { placements: 'ignored' }, answer: /^All/ },
    { prediction: 'herd', parameters: { equivPercent: 50 }, answer: /^To several/ },
  ],
}
