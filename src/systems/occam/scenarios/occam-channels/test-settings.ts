import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'all-output', parameters: { buffers: 'one' }, answer: /^None/ },
    { prediction: 'reversed', parameters: { order: 'output-first' }, answer: /^None/ },
  ],
  outage: [
    {
      faults: ['0.003ms:crash:T3'],
      expected: {
        processesDeadlocked: { notHealth: 'waiting for a dead process is not a cycle' },
        exchangesDone: 2,
        linkBusyPercent: 'lower',
        makespanMs: null,
      },
    },
    {
      parameters: { order: 'output-first' },
      faults: ['0.003ms:crash:T3'],
      expected: {
        processesDeadlocked: 3,
        exchangesDone: 0,
        linkBusyPercent: { notHealth: 'includes values that are never input' },
        makespanMs: null,
      },
    },
  ],
  causes: [
    {
      claim: 'PAR overlaps the transfers',
      metric: 'makespanMs',
      effect: 'lowers',
      factor: 1.8,
      with: {},
      without: { parameters: { order: 'one-reversed' } },
    },
    {
      claim: 'PAR avoids the deadlock',
      metric: 'processesDeadlocked',
      effect: 'lowers',
      with: {},
      without: { parameters: { order: 'output-first' } },
    },
    {
      claim: 'one buffer breaks the cycle',
      metric: 'processesDeadlocked',
      effect: 'lowers',
      with: { parameters: { order: 'output-first', buffers: 'one' } },
      without: { parameters: { buffers: 'none' } },
    },
    {
      claim: 'one reversed process breaks the cycle',
      metric: 'exchangesDone',
      effect: 'raises',
      with: { parameters: { order: 'one-reversed' } },
      without: { parameters: { order: 'output-first' } },
    },
    {
      claim: 'the withheld ACK causes the deadlock',
      metric: 'processesDeadlocked',
      effect: 'raises',
      with: { parameters: { order: 'output-first' } },
      without: { overrides: { args: { 'occam-node': { acknowledge: 'on-arrival' } } } },
    },
  ],
}
