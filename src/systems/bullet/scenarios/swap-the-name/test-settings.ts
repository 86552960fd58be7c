import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 4050 },
  otherAnswers: [
    { prediction: 'lost', parameters: { comparison: 'on' }, answer: /kept/ },
    { prediction: 'after-crash', parameters: { servers: 2, editors: 4 }, answer: /old/ },
  ],
}
