import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { pages: 64, readersPerObject: 2 },
  otherAnswers: [
    { prediction: 'faults', parameters: { residentPages: 63 }, answer: /^128/ },
    { prediction: 'clash', parameters: { locking: 'on' }, answer: /^11/ },
  ],
}
