import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'unilateral', parameters: { participant: 'patient' }, answer: /^None/ },
    { prediction: 'held', parameters: { crashPoint: 'after-one-decision' }, answer: /compared/ },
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
    {
      faults: ['1s:crash:P2'],
      expected: {
        inDoubtMs: null,
        lockWaitMs: null,
        decisionState: { text: 'aborted' },
        decisionsDiffering: 0,
        recoveryMessages: { notHealth: 'It measures work done.' },
      },
    },
  ],
  causes: [
    {
      claim: 'clients wait as long as C is down',
      metric: 'lockWaitMs',
      effect: 'raises',
      with: {},
      without: { parameters: { rebootMs: 500 } },
    },
    {
      claim: 'a peer that knows the decision ends the wait',
      metric: 'inDoubtMs',
      effect: 'lowers',
      with: { parameters: { participant: 'cooperative', crashPoint: 'after-one-decision' } },
      without: { parameters: { participant: 'patient' } },
    },
    {
      claim: 'a unilateral abort breaks agreement',
      metric: 'decisionsDiffering',
      effect: 'raises',
      with: { parameters: { participant: 'impatient', crashPoint: 'after-one-decision' } },
      without: { parameters: { participant: 'patient' } },
    },
    {
      claim: 'the COMMIT record decides',
      metric: 'decisionState',
      effect: 'changes',
      with: { parameters: { crashPoint: 'after-force' } },
      without: { parameters: { crashPoint: 'after-votes' } },
    },
  ],
}
