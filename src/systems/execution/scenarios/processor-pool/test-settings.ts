import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
  otherAnswers: [
    {
      prediction: 'fresh-news',
      parameters: { freeProcessor: 'asks-again', pollSeconds: 30 },
      answer: /^About/,
    },
    { prediction: 'server-down', parameters: { users: 1, jobsPerMinute: 1 }, answer: /^Only/ },
  ],
  outage: [
    {
      faults: ['1ms:crash:R'],
      expected: {
        responseSeconds: null,
        responseP95Seconds: null,
        programCachedPercent: null,
        busiestSharePercent: null,
        fewestAsGood: null,
        memoryCountedKB: null,
        bestSuitability: null,
        privateOverShared: null,
        jobsOpen: { notHealth: 'rejected jobs are counted separately' },
        keystrokeP95Ms: { notHealth: 'editing does not use the pool' },
        idleWhileQueuedPercent: { notHealth: 'a rejected job does not wait' },
        jobsOnBusiestHost: 0,
        jobsRefused: 'higher',
      },
    },
  ],
  causes: [
    {
      claim: 'sharing processors shortens response times',
      metric: 'responseSeconds',
      effect: 'lowers',
      factor: 1.5,
      with: {},
      without: { parameters: { processors: 'private' } },
    },
    {
      claim: 'counting placements avoids the herd',
      metric: 'idleWhileQueuedPercent',
      effect: 'lowers',
      with: { parameters: { pollSeconds: 30 } },
      without: { parameters: { placements: 'ignored' } },
    },
    {
      claim: 'one queue leaves no processor idle while a job waits',
      metric: 'idleWhileQueuedPercent',
      effect: 'lowers',
      factor: 10,
      with: { parameters: { processors: 'one-queue' } },
      without: { parameters: { processors: 'pooled' } },
    },
    {
      claim: 'jobs on the workstation delay keystrokes',
      metric: 'keystrokeP95Ms',
      effect: 'raises',
      factor: 2,
      with: { parameters: { compute: 'workstation' } },
      without: { parameters: { compute: 'pool' } },
    },
    {
      claim: 'the run server is a single point of failure',
      metric: 'jobsRefused',
      effect: 'raises',
      with: { parameters: { happens: 'server-dies' } },
      without: { parameters: { processors: 'private' } },
    },
  ],
}
