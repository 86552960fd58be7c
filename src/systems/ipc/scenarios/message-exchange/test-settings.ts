import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'frames', parameters: { place: 'local' }, answer: /^None/ },
    { prediction: 'overlap', parameters: { place: 'local' }, answer: /^About the same/ },
    { prediction: 'crashed', parameters: { place: 'local' }, answer: /as usual/ },
  ],
}
