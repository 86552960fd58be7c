import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { rounds: 10 },
  otherAnswers: [
    { prediction: 'all-output', parameters: { buffers: 'one' }, answer: /^All four/ },
    { prediction: 'reversed', parameters: { order: 'output-first' }, answer: /^None/ },
  ],
  outage: [
    outage(['0.003ms:crash:T3'], {
      processesDeadlocked: { notHealth: 'waiting for a dead process is not a cycle' },
      exchangesDone: 2,
      linkBusyPercent: 'lower',
      makespanMs: null,
    }),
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
    lowers('makespanMs', 'PAR overlaps the transfers', {
      factor: 1.8,
      without: { parameters: { order: 'one-reversed' } },
    }),
    lowers('processesDeadlocked', 'PAR avoids the deadlock', {
      without: { parameters: { order: 'output-first' } },
    }),
    lowers('processesDeadlocked', 'one buffer breaks the cycle', {
      with: { parameters: { order: 'output-first', buffers: 'one' } },
      without: { parameters: { buffers: 'none' } },
    }),
    raises('exchangesDone', 'one reversed process breaks the cycle', {
      with: { parameters: { order: 'one-reversed' } },
      without: { parameters: { order: 'output-first' } },
    }),
    raises('processesDeadlocked', 'the withheld ACK causes the deadlock', {
      with: { parameters: { order: 'output-first' } },
      without: { overrides: { args: { 'occam-node': { acknowledge: 'on-arrival' } } } },
    }),
  ],
}
