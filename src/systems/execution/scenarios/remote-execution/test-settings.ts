import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'names', parameters: { place: 'here' }, answer: /^It works/ },
    { prediction: 'crash', parameters: { programKB: 500 }, answer: /^.*empty/ },
  ],
}
