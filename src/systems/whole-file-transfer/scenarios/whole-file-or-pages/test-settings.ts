import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 60_000 },
  scale: { fileKB: 120 },
  otherAnswers: [
    { prediction: 'part', parameters: { readPercent: 100 }, answer: /^Fetching/ },
    { prediction: 'crash', parameters: { happens: 'nothing' }, answer: /^The new/ },
  ],
}
