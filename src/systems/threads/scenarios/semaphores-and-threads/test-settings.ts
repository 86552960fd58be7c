import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'transaction' },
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
    {
      faults: ['1ms:wreck:S/disk1', '1ms:wreck:S/disk2', '1ms:wreck:S/disk3', '1ms:wreck:S/disk4'],
      expected: {
        requestsPerSecond: 0,
        cpuIdlePercent: null,
        queueMs: null,
        lostUpdates: { notHealth: 'a count of races' },
        requestsAfterFault: null,
      },
    },
    {
      faults: ['1ms:wreck:S/disk1'],
      expected: {
        requestsPerSecond: 'lower',
        cpuIdlePercent: null,
        queueMs: null,
        lostUpdates: { notHealth: 'a count of races' },
        requestsAfterFault: null,
      },
    },
    {
      faults: ['60ms:crash:S'],
      expected: {
        requestsPerSecond: 'lower',
        cpuIdlePercent: null,
        queueMs: null,
        lostUpdates: { notHealth: 'a count of races' },
        requestsAfterFault: null,
      },
    },
  ],
  causes: [
    {
      claim: 'threads overlap disk waits',
      metric: 'requestsPerSecond',
      effect: 'raises',
      factor: 3,
      with: {},
      without: { parameters: { threads: 1 } },
    },
    {
      claim: 'the overlap needs several disks',
      metric: 'requestsPerSecond',
      effect: 'raises',
      factor: 3,
      with: {},
      without: { parameters: { disks: 1 } },
    },
    {
      claim: 'the semaphore prevents lost updates',
      metric: 'lostUpdates',
      effect: 'lowers',
      with: {},
      without: { parameters: { semaphores: 'off' } },
    },
    {
      claim: 'preemption causes the race',
      metric: 'lostUpdates',
      effect: 'raises',
      with: { parameters: { semaphores: 'off' } },
      without: { parameters: { timeSliceMs: 50 } },
    },
    {
      claim: 'an omitted V stops the server',
      metric: 'requestsPerSecond',
      effect: 'lowers',
      factor: 100,
      with: { parameters: { forgetAt: 10 } },
      without: { parameters: { forgetAt: 0 } },
    },
  ],
}
