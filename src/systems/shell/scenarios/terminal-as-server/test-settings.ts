import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [
    { prediction: 'frames', parameters: { style: 'server' }, answer: /^A few/ },
    { prediction: 'crash', parameters: { style: 'circuit' }, answer: /^It is lost/ },
  ],
  scale: { lines: 30 },
}
