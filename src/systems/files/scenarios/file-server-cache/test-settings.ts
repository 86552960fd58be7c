import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'doubled',
      parameters: { localityPercent: 20, writes: 'delayed' },
      answer: /quarter/,
    },
    { prediction: 'lost', parameters: { cacheKB: 0 }, answer: /^None/ },
  ],
  outage: [
    {
      parameters: { power: 'stays' },
      faults: ['0ms:crash:F'],
      expected: {
        readMs: null,
        doubledReadRatio: null,
        writeMs: null,
        cacheHitPercent: null,
        diskBusyPercent: null,
        serverCpuPercent: null,
        requestCpuMs: null,
        requestDiskMs: null,
        requestWireMs: null,
        recoveryMs: null,
        bytesLost: 0,
      },
    },
    {
      parameters: { power: 'stays' },
      faults: ['12s:wreck:F/disk'],
      expected: {
        readMs: { notHealth: 'the clients have finished' },
        doubledReadRatio: { notHealth: 'the clients have finished' },
        writeMs: { notHealth: 'the clients have finished' },
        cacheHitPercent: { notHealth: 'the clients have finished' },
        diskBusyPercent: { notHealth: 'the clients have finished' },
        serverCpuPercent: { notHealth: 'the clients have finished' },
        requestCpuMs: { notHealth: 'the clients have finished' },
        requestDiskMs: { notHealth: 'the clients have finished' },
        requestWireMs: { notHealth: 'the clients have finished' },
        recoveryMs: null,
        bytesLost: 208896,
      },
    },
  ],
  causes: [
    {
      claim: 'the cache avoids disk reads',
      metric: 'readMs',
      effect: 'lowers',
      factor: 1.5,
      with: {},
      without: { parameters: { cacheKB: 0 } },
    },
    {
      claim: 'hits come from the working set',
      metric: 'cacheHitPercent',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { localityPercent: 0 } },
    },
    {
      claim: 'write-through waits for the disk',
      metric: 'writeMs',
      effect: 'raises',
      factor: 1.5,
      with: {},
      without: { parameters: { writes: 'delayed' } },
    },
    {
      claim: 'delayed writes are lost in a crash',
      metric: 'bytesLost',
      effect: 'raises',
      with: { parameters: { writes: 'delayed' } },
      without: { parameters: { writes: 'through' } },
    },
    {
      claim: 'only a crash loses dirty blocks',
      metric: 'bytesLost',
      effect: 'raises',
      with: { parameters: { writes: 'delayed' } },
      without: { parameters: { power: 'stays' } },
    },
  ],
}
