import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'fresh-news',
      parameters: { freeProcessor: 'asks-again', pollSeconds: 30 },
      answer: /^About/,
    },
    { prediction: 'server-down', parameters: { users: 1, jobsPerMinute: 1 }, answer: /^Only/ },
  ],
  outage: [
    outage(['1ms:crash:R'], {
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
    }),
  ],
  causes: [
    lowers('responseSeconds', 'sharing processors shortens response times', {
      factor: 1.5,
      without: { parameters: { processors: 'private' } },
    }),
    lowers('idleWhileQueuedPercent', 'counting placements avoids the herd', {
      with: { parameters: { pollSeconds: 30 } },
      without: { parameters: { placements: 'ignored' } },
    }),
    lowers('idleWhileQueuedPercent', 'one queue leaves no processor idle while a job waits', {
      factor: 10,
      with: { parameters: { processors: 'one-queue' } },
      without: { parameters: { processors: 'pooled' } },
    }),
    raises('keystrokeP95Ms', 'jobs on the workstation delay keystrokes', {
      factor: 2,
      with: { parameters: { compute: 'workstation' } },
      without: { parameters: { compute: 'pool' } },
    }),
    raises('jobsRefused', 'the run server is a single point of failure', {
      with: { parameters: { happens: 'server-dies' } },
      without: { parameters: { processors: 'private' } },
    }),
  ],
}
