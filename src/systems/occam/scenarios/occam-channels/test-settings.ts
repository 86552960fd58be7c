import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'all-output', parameters: { buffers: 'one' }, answer: /^None/ },
    { prediction: 'reversed', parameters: { order: 'output-first' }, answer: /^None/ },
  ],
}
