import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  scale: { n: 10 },
  outage: [
    {
      faults: ['0ms:crash:G1', '0ms:crash:G2', '0ms:crash:G3', '0ms:crash:G4'],
      expected: {
        messagesSent: 0,
        rounds: null,
        agreementViolations: { notHealth: 'It counts safety violations.' },
        violatedConditionState: { notHealth: 'It names safety violations.' },
      },
    },
  ],
  causes: [
    {
      claim: 'signatures let three generals tolerate a traitor',
      metric: 'agreementViolations',
      effect: 'lowers',
      with: { parameters: { n: 3, algorithm: 'sm' } },
      without: { overrides: { args: { general: { verification: 'off' } } } },
    },
  ],
  otherAnswers: [
    { prediction: 'three', parameters: { n: 4 }, answer: /attacks/ },
    { prediction: 'twin', parameters: { m: 0 }, answer: /^No/ },
    { prediction: 'signatures', parameters: { algorithm: 'om' }, answer: /retreats/ },
    { prediction: 'cost', parameters: { algorithm: 'sm' }, answer: /^36/ },
  ],
}
