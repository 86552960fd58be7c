import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 90 },
  otherAnswers: [
    { prediction: 'missed', parameters: { destroy: 'all-reliable' }, answer: /^None/ },
    { prediction: 'listed', parameters: { destroy: '1-reliable' }, answer: /^The master/ },
  ],
}
