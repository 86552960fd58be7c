import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [{ prediction: 'build', parameters: { diskKB: 1 }, answer: /^It fails/ }],
  outage: [
    outage(['100ms:crash:F2', '100ms:crash:F3'], {
      commandsRun: 4,
      commandsFailed: 4,
      recipesRetried: 0,
      scriptMs: null,
    }),
    outage(['2.5s:crash:W1'], {
      commandsRun: 4,
      commandsFailed: 1,
      recipesRetried: 0,
      scriptMs: null,
    }),
  ],
  causes: [
    lowers(
      'scriptMs',
      'a parallel commit is faster because the servers write their logs at the same time',
      {
        with: { parameters: { tour: 'off', fanOut: 'parallel' }, faults: ['1s:type:W1:touch a'] },
        without: { parameters: { fanOut: 'sequential' } },
      },
    ),
    lowers('commandsFailed', 'the build survives F1 because the other two servers are a majority', {
      without: { faults: ['3.2s:crash:F2'] },
    }),
  ],
  scale: { pool: 80 },
}
