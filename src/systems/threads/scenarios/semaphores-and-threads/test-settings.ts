import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { requests: 40 },
  otherAnswers: [
    { prediction: 'race', parameters: { timeSliceMs: 50 }, answer: /^Both/ },
    {
      prediction: 'forgotten',
      parameters: { clients: 1, requests: 1, passes: 2 },
      answer: /^Only/,
    },
  ],
  outage: [
    outage(['1ms:wreck:S/disk1', '1ms:wreck:S/disk2', '1ms:wreck:S/disk3', '1ms:wreck:S/disk4'], {
      requestsPerSecond: 0,
      cpuIdlePercent: null,
      queueMs: null,
      lostUpdates: { notHealth: 'a count of races' },
      requestsAfterFault: null,
    }),
    outage(['1ms:wreck:S/disk1'], {
      requestsPerSecond: 'lower',
      cpuIdlePercent: null,
      queueMs: null,
      lostUpdates: { notHealth: 'a count of races' },
      requestsAfterFault: null,
    }),
    outage(['60ms:crash:S'], {
      requestsPerSecond: 'lower',
      cpuIdlePercent: null,
      queueMs: null,
      lostUpdates: { notHealth: 'a count of races' },
      requestsAfterFault: null,
    }),
  ],
  causes: [
    raises('requestsPerSecond', 'threads overlap disk waits', {
      factor: 3,
      without: { parameters: { threads: 1 } },
    }),
    raises('requestsPerSecond', 'the overlap needs several disks', {
      factor: 3,
      without: { parameters: { disks: 1 } },
    }),
    lowers('lostUpdates', 'the semaphore prevents lost updates', {
      without: { parameters: { semaphores: 'off' } },
    }),
    raises('lostUpdates', 'preemption causes the race', {
      with: { parameters: { semaphores: 'off' } },
      without: { parameters: { timeSliceMs: 50 } },
    }),
    lowers('requestsPerSecond', 'an omitted V stops the server', {
      factor: 100,
      with: { parameters: { forgetAt: 10 } },
      without: { parameters: { forgetAt: 0 } },
    }),
  ],
}
