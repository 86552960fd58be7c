import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { reads: 55 },
  otherAnswers: [
    { prediction: 'guess', parameters: { checkBits: 48 }, answer: /fails/ },
    { prediction: 'impostor', parameters: { fBox: 'off' }, answer: /^Mallory/ },
    { prediction: 'copy', parameters: { transfer: 'encrypted' }, answer: /refuses/ },
  ],
}
