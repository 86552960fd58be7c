import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 20 },
  otherAnswers: [
    { prediction: 'lost', parameters: { validation: 'writes' }, answer: /commits/ },
    { prediction: 'odds', parameters: { pagesTouched: 8, rounds: 5 }, answer: /^More/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:B'],
      expected: {
        commits: 0,
        aborts: 0,
        conflictPercent: null,
        lostUpdates: null,
        pagesCopied: { notHealth: 'It measures work done.' },
      },
    },
  ],
  causes: [
    {
      claim: 'validation prevents lost updates',
      metric: 'lostUpdates',
      effect: 'lowers',
      with: {},
      without: { parameters: { validation: 'off' } },
    },
    {
      claim: 'larger transactions conflict more often',
      metric: 'aborts',
      effect: 'raises',
      with: { parameters: { workload: 'random', rounds: 10, pagesTouched: 8 } },
      without: { parameters: { pagesTouched: 1 } },
    },
  ],
}
