import { outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'move', parameters: { regime: 'distributed' }, answer: /^None/ },
    { prediction: 'dead-hint', parameters: { change: 'none' }, answer: /^It goes/ },
  ],
  outage: [
    outage(['100ms:crash:F1', '100ms:crash:F2'], {
      commandsRun: 10,
      commandsFailed: 8,
      hostNamesTyped: { notHealth: 'It depends only on what is typed.' },
      lookupFrames: 'higher',
      scriptMs: null,
    }),
  ],
  causes: [
    raises('commandsFailed', 'commands fail after the move because their names contain the host', {
      with: { parameters: { regime: 'network', change: 'move' } },
      without: { parameters: { regime: 'distributed' } },
    }),
    raises('lookupFrames', 'a hint that names a crashed server costs retransmissions', {
      with: { parameters: { regime: 'distributed', change: 'crash', fileServers: 3, copies: 3 } },
      without: { parameters: { change: 'none' } },
    }),
  ],
  scale: { fileServers: 4, copies: 3 },
}
