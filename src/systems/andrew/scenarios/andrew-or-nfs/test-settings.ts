import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 10_000 },
  scale: { loadUnits: 10 },
  otherAnswers: [
    { prediction: 'partition', parameters: { callbackSeconds: 5 }, answer: /^Neither/ },
    { prediction: 'validation', parameters: { design: 'afs-2' }, answer: /^Hardly/ },
    { prediction: 'slowdown', parameters: { design: 'afs-2' }, answer: /^Less/ },
    { prediction: 'nfs', parameters: { loadUnits: 1 }, answer: /^Still NFS/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:S'],
      expected: {
        benchmarkSeconds: null,
        serverCalls: null,
        validationPercent: null,
        serverCpuPercent: null,
        staleReads: 0,
        storeMs: null,
        slowdownRatio: null,
        afsRatio: null,
      },
    },
    {
      faults: ['90s:wreck:S/disk'],
      expected: {
        benchmarkSeconds: null,
        serverCalls: null,
        validationPercent: null,
        serverCpuPercent: null,
        staleReads: 0,
        storeMs: { notHealth: 'the writes came earlier' },
        slowdownRatio: null,
        afsRatio: null,
      },
    },
  ],
  causes: [
    {
      claim: 'callbacks remove validations',
      metric: 'validationPercent',
      effect: 'lowers',
      with: { parameters: { files: 2 } },
      without: { parameters: { design: 'afs-1' } },
    },
    {
      claim: 'the partition causes the stale read',
      metric: 'staleReads',
      effect: 'raises',
      with: { parameters: { files: 1, happens: 'partition' } },
      without: { parameters: { happens: 'nothing' } },
    },
    {
      claim: 'a process per client makes AFS-1 slower under load',
      metric: 'benchmarkSeconds',
      effect: 'raises',
      factor: 1.3,
      with: { parameters: { design: 'afs-1', loadUnits: 10, files: 2 } },
      without: { overrides: { args: { 'volume-server': { perClientMs: 0 } } } },
    },
    {
      claim: 'NFS falls behind because of its server’s load',
      metric: 'afsRatio',
      effect: 'raises',
      factor: 1.25,
      with: { parameters: { design: 'nfs', loadUnits: 10 } },
      without: { parameters: { serverSpeedup: 4 } },
    },
    {
      claim: 'parallel breaks share one timeout',
      metric: 'storeMs',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { fanOut: 'parallel', files: 1, otherReaders: 4, happens: 'partition' } },
      without: { parameters: { fanOut: 'sequential' } },
    },
  ],
}
