import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { reads: 55 },
  otherAnswers: [
    { prediction: 'guess', parameters: { checkBits: 48 }, answer: /^Never/ },
    { prediction: 'copy', parameters: { transfer: 'encrypted' }, answer: /made for A/ },
  ],
  outage: [
    outage(['0ms:crash:S'], {
      guessesNeeded: null,
      forgeriesAccepted: 0,
      requestsStolen: 0,
      operationsRefused: 0,
    }),
  ],
  causes: [
    lowers('forgeriesAccepted', 'the check field stops a forged right', {
      without: { parameters: { checkField: 'off' } },
    }),
    lowers('forgeriesAccepted', 'a wide check stops guessing', {
      with: { parameters: { attack: 'guess' } },
      without: { parameters: { checkBits: 8 } },
    }),
    lowers('requestsStolen', 'the F-box stops a false server', {
      with: { parameters: { attack: 'impersonate' } },
      without: { parameters: { fBox: 'off' } },
    }),
    raises('operationsRefused', 'encryption makes a copied capability useless', {
      with: { parameters: { attack: 'copy', transfer: 'encrypted' } },
      without: { parameters: { transfer: 'clear' } },
    }),
  ],
}
