import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [{ prediction: 'build', parameters: { diskKB: 1 }, answer: /^It fails/ }],
  outage: [
    {
      faults: ['100ms:crash:F2', '100ms:crash:F3'],
      expected: { commandsRun: 4, commandsFailed: 4, recipesRetried: 0, scriptMs: null },
    },
    {
      faults: ['2.5s:crash:W1'],
      expected: { commandsRun: 4, commandsFailed: 1, recipesRetried: 0, scriptMs: null },
    },
  ],
  causes: [
    {
      claim: 'the build survives F1 because the other two servers are a majority',
      metric: 'commandsFailed',
      effect: 'lowers',
      with: {},
      without: { faults: ['3.2s:crash:F2'] },
    },
  ],
  scale: { pool: 80 },
}
