import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 5000 },
  otherAnswers: [
    { prediction: 'first-response', parameters: { happens: 'nothing' }, answer: /^On H6/ },
    { prediction: 'herd', parameters: { placements: 'counted' }, answer: /^One or two/ },
  ],
  outage: [
    {
      parameters: { policy: 'polled' },
      faults: ['1ms:crash:R'],
      expected: {
        selectionMs: null,
        loadAtStart: null,
        jobsOnBusiestHost: 0,
        framesPerQuery: { notHealth: 'a count of frames' },
        repliesDiscarded: { notHealth: 'a count of frames' },
        environmentMs: null,
        usersTold: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'waiting for the processor lets the idlest host reply first',
      metric: 'loadAtStart',
      effect: 'lowers',
      with: {},
      without: { parameters: { policy: 'first' } },
    },
    {
      claim: 'the lost offer costs a worse placement',
      metric: 'loadAtStart',
      effect: 'raises',
      with: { parameters: { happens: 'reply-lost' } },
      without: { parameters: { happens: 'nothing' } },
    },
    {
      claim: 'counting placements avoids the herd',
      metric: 'jobsOnBusiestHost',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { policy: 'polled', users: 5 } },
      without: { parameters: { placements: 'ignored' } },
    },
    {
      claim: 'the second load check avoids a host whose owner returned',
      metric: 'loadAtStart',
      effect: 'lowers',
      with: { parameters: { happens: 'owner-returns' } },
      without: { parameters: { atStart: 'takes' } },
    },
  ],
}
