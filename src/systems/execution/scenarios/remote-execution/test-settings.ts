import { changes, lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'names', parameters: { place: 'here' }, answer: /^36/ },
    { prediction: 'crash', parameters: { programKB: 500 }, answer: /undone/ },
  ],
  outage: [
    outage(['200ms:crash:F'], {
      selectionMs: { notHealth: 'it finished before the failure' },
      setupMs: { notHealth: 'the environment was created and destroyed' },
      loadMs: null,
      startMs: null,
      foreignLookups: 0,
      outcomeState: { text: 'not loaded, 0 lines' },
    }),
  ],
  causes: [
    lowers(
      'foreignLookups',
      'passing on the naming context keeps the program in its user’s environment',
      { without: { parameters: { leftBehind: 'names' } } },
    ),
    lowers(
      'foreignLookups',
      'passing on the terminal keeps the program in its user’s environment',
      { without: { parameters: { leftBehind: 'terminal' } } },
    ),
    lowers('foreignLookups', 'passing on the input keeps the program in its user’s environment', {
      without: { parameters: { leftBehind: 'files' } },
    }),
    changes('outcomeState', 'passing on the user ID permits the access', {
      without: { parameters: { leftBehind: 'user' } },
    }),
    lowers('foreignLookups', 'local defaults hide an incomplete environment', {
      with: { parameters: { leftBehind: 'names', place: 'here' } },
      without: { parameters: { place: 'named' } },
    }),
  ],
}
