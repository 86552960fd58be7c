import type { TestSettings } from '../../../../testing/library/settings.ts'
import { changes, lowers, outage, raises } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'unilateral',
      parameters: { participant: 'patient' },
      answer: /commits everywhere/,
    },
    { prediction: 'released', parameters: { participant: 'patient' }, answer: /^Only when C/ },
  ],
  outage: [
    {
      parameters: { crashPoint: 'never' },
      faults: ['235ms:crash:C'],
      expected: {
        inDoubtMs: null,
        lockWaitMs: null,
        decisionState: { text: 'undecided' },
        decisionsDiffering: 0,
        recoveryMessages: 'higher',
      },
    },
    outage(['1s:crash:P2'], {
      inDoubtMs: null,
      lockWaitMs: null,
      decisionState: { text: 'aborted' },
      decisionsDiffering: 0,
      recoveryMessages: { notHealth: 'It measures work done.' },
    }),
  ],
  causes: [
    raises('lockWaitMs', 'clients wait as long as C is down', {
      without: { parameters: { rebootMs: 500 } },
    }),
    lowers('inDoubtMs', 'a peer that knows the decision ends the wait', {
      with: { parameters: { participant: 'cooperative', crashPoint: 'after-one-decision' } },
      without: { parameters: { participant: 'patient' } },
    }),
    raises('decisionsDiffering', 'a unilateral abort breaks agreement', {
      with: { parameters: { participant: 'impatient', crashPoint: 'after-one-decision' } },
      without: { parameters: { participant: 'patient' } },
    }),
    changes('decisionState', 'the COMMIT record decides', {
      with: { parameters: { crashPoint: 'after-force' } },
      without: { parameters: { crashPoint: 'after-votes' } },
    }),
  ],
}
