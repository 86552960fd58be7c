import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'fresh-news',
      parameters: { freeProcessor: 'asks-again', pollSeconds: 30 },
      answer: /^About/,
    },
    { prediction: 'server-down', parameters: { processors: 'one-queue' }, answer: /^Only/ },
  ],
  byHand: [
    {
      parameters: { pool: 2, users: 3, memoryKB: 512, textKB: 200 },
      faults: [
        '1s:call:W1:submit 1',
        '11s:call:W2:submit 1',
        '21s:call:W3:submit 1',
        '31s:call:W1:submit 1',
        '41s:call:W2:submit 1',
      ],
    },

    {
      parameters: { pool: 2, users: 3, memoryKB: 512 },
      faults: [
        '1s:call:W1:submit 20',
        '2s:call:W2:submit 20',
        '3s:call:W3:submit 20',
        '170s:call:W1:submit 20',
      ],
    },
    { parameters: { pool: 2, users: 3 }, faults: ['1s:crash:P1', '1s:call:W1:submit 20'] },
    {
      parameters: { pool: 2, users: 3, processors: 'one-queue' },
      faults: ['1.3s:call:W1:submit 20'],
    },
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
