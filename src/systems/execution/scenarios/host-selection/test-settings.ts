import { lowers, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    lowers('loadAtStart', 'waiting for the processor lets the idlest host reply first', {
      without: { parameters: { policy: 'first' } },
    }),
    raises('loadAtStart', 'the lost offer costs a worse placement', {
      with: { parameters: { happens: 'reply-lost' } },
      without: { parameters: { happens: 'nothing' } },
    }),
    lowers('jobsOnBusiestHost', 'counting placements avoids the herd', {
      factor: 2,
      with: { parameters: { policy: 'polled', users: 5 } },
      without: { parameters: { placements: 'ignored' } },
    }),
    lowers('loadAtStart', 'the second load check avoids a host whose owner returned', {
      with: { parameters: { happens: 'owner-returns' } },
      without: { parameters: { atStart: 'takes' } },
    }),
  ],
}
