import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { reads: 55 },
  otherAnswers: [
    { prediction: 'guess', parameters: { checkBits: 48 }, answer: /^Never/ },
    { prediction: 'copy', parameters: { transfer: 'encrypted' }, answer: /not the owner/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:S'],
      expected: {
        guessesNeeded: null,
        forgeriesAccepted: 0,
        requestsStolen: 0,
        operationsRefused: 0,
      },
    },
  ],
  causes: [
    {
      claim: 'the check field stops a forged right',
      metric: 'forgeriesAccepted',
      effect: 'lowers',
      with: {},
      without: { parameters: { checkField: 'off' } },
    },
    {
      claim: 'a wide check stops guessing',
      metric: 'forgeriesAccepted',
      effect: 'lowers',
      with: { parameters: { attack: 'guess' } },
      without: { parameters: { checkBits: 8 } },
    },
    {
      claim: 'the F-box stops a false server',
      metric: 'requestsStolen',
      effect: 'lowers',
      with: { parameters: { attack: 'impersonate' } },
      without: { parameters: { fBox: 'off' } },
    },
    {
      claim: 'encryption makes a copied capability useless',
      metric: 'operationsRefused',
      effect: 'raises',
      with: { parameters: { attack: 'copy', transfer: 'encrypted' } },
      without: { parameters: { transfer: 'clear' } },
    },
  ],
}
