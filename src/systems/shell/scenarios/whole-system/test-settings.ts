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
      claim: 'a parallel commit is faster because the servers write their logs at the same time',
      metric: 'scriptMs',
      effect: 'lowers',
      with: { parameters: { tour: 'off', fanOut: 'parallel' }, faults: ['1s:type:W1:touch a'] },
      without: { parameters: { fanOut: 'sequential' } },
    },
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
