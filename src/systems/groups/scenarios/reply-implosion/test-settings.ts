import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'lost', parameters: { nicBuffers: 16 }, answer: /^None/ },
    { prediction: 'jitter', parameters: { members: 64 }, answer: /^Many/ },
  ],
}
