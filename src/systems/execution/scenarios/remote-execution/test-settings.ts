import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'names', parameters: { place: 'here' }, answer: /^It reads U/ },
    { prediction: 'crash', parameters: { programKB: 500 }, answer: /no output/ },
  ],
  outage: [
    {
      faults: ['200ms:crash:F'],
      expected: {
        selectionMs: { notHealth: 'it finished before the failure' },
        setupMs: { notHealth: 'the environment was created and destroyed' },
        loadMs: null,
        startMs: null,
        foreignLookups: 0,
        outcomeState: { text: 'not loaded, 0 lines' },
      },
    },
  ],
  causes: [
    {
      claim: 'passing on the naming context keeps the program in its user’s environment',
      metric: 'foreignLookups',
      effect: 'lowers',
      with: {},
      without: { parameters: { leftBehind: 'names' } },
    },
    {
      claim: 'passing on the terminal keeps the program in its user’s environment',
      metric: 'foreignLookups',
      effect: 'lowers',
      with: {},
      without: { parameters: { leftBehind: 'terminal' } },
    },
    {
      claim: 'passing on the input keeps the program in its user’s environment',
      metric: 'foreignLookups',
      effect: 'lowers',
      with: {},
      without: { parameters: { leftBehind: 'files' } },
    },
    {
      claim: 'passing on the user ID permits the access',
      metric: 'outcomeState',
      effect: 'changes',
      with: {},
      without: { parameters: { leftBehind: 'user' } },
    },
    {
      claim: 'local defaults hide an incomplete environment',
      metric: 'foreignLookups',
      effect: 'lowers',
      with: { parameters: { leftBehind: 'names', place: 'here' } },
      without: { parameters: { place: 'named' } },
    },
  ],
}
