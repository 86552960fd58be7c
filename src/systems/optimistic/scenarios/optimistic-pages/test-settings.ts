import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  scale: { rounds: 20 },
  otherAnswers: [
    { prediction: 'lost', parameters: { validation: 'writes' }, answer: /commits/ },
    { prediction: 'odds', parameters: { pagesTouched: 8, rounds: 5 }, answer: /^More/ },
  ],
  byHand: [
    {
      faults: [
        '100ms:call:C1:read 0',
        '200ms:call:C2:read 0',
        '300ms:call:C1:write 0',
        '400ms:call:C2:write 0',
        '500ms:call:C1:commit',
        '500ms:call:C2:commit',
      ],
    },
  ],
  outage: [
    outage(['0ms:crash:B'], {
      commits: 0,
      aborts: 0,
      conflictPercent: null,
      lostUpdates: null,
      pagesCopied: { notHealth: 'It measures work done.' },
    }),
  ],
  causes: [
    lowers('lostUpdates', 'validation prevents lost updates', {
      without: { parameters: { validation: 'off' } },
    }),
    raises('aborts', 'larger transactions conflict more often', {
      with: { parameters: { workload: 'random', rounds: 10, pagesTouched: 8 } },
      without: { parameters: { pagesTouched: 1 } },
    }),
  ],
}
