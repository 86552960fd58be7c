import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { items: 60 },
  otherAnswers: [
    { prediction: 'if', parameters: { consumers: 1 }, answer: /waits/ },
    {
      prediction: 'semaphores',
      parameters: { notation: 'modula', waitingTest: 'if' },
      answer: /^Yes/,
    },
    { prediction: 'rendezvous', parameters: { notation: 'modula' }, answer: /^Three/ },
    { prediction: 'grain', parameters: { grain: 64 }, answer: /^Faster/ },
  ],
}
