import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'boundaries', parameters: { transport: 'circuit' }, answer: /^Yes/ },
    { prediction: 'frames', parameters: { transport: 'circuit' }, answer: /^Seven/ },
    { prediction: 'half-open', parameters: { keepalive: 'on' }, answer: /freed/ },
  ],
}
