import { lowers, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    {
      prediction: 'doubled',
      parameters: { localityPercent: 100 },
      answer: /^Almost/,
    },
    { prediction: 'lost', parameters: { cacheKB: 0 }, answer: /that it wrote/ },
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
        readBack: { text: 'nothing' },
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
        readBack: { notHealth: 'S reads its block from F’s cache' },
      },
    },
  ],
  causes: [
    lowers('readMs', 'the cache avoids disk reads', {
      factor: 1.5,
      without: { parameters: { cacheKB: 0 } },
    }),
    raises('cacheHitPercent', 'hits come from the working set', {
      factor: 2,
      without: { parameters: { localityPercent: 0 } },
    }),
    raises('writeMs', 'write-through waits for the disk', {
      factor: 1.5,
      without: { parameters: { writes: 'delayed' } },
    }),
    raises('bytesLost', 'delayed writes are lost in a crash', {
      with: { parameters: { writes: 'delayed' } },
      without: { parameters: { writes: 'through' } },
    }),
    raises('bytesLost', 'only a crash loses dirty blocks', {
      with: { parameters: { writes: 'delayed' } },
      without: { parameters: { power: 'stays' } },
    }),
  ],
}
