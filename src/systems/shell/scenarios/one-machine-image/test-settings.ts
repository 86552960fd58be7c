import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [
    { prediction: 'move', parameters: { regime: 'distributed' }, answer: /^All five/ },
    { prediction: 'dead-hint', parameters: { change: 'none' }, answer: /^Nothing/ },
  ],
  scale: { fileServers: 4, copies: 3 },
}
