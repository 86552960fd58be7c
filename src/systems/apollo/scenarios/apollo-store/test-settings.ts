import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { pages: 64, readersPerObject: 2 },
  otherAnswers: [
    { prediction: 'faults', parameters: { residentPages: 5 }, answer: /^Five/ },
    { prediction: 'clash', parameters: { locking: 'on' }, answer: /11/ },
  ],
  outage: [
    {
      faults: ['0ms:crash:C'],
      expected: {
        pageFaults: { notHealth: 'attempts' },
        remoteFaultMs: null,
        clashesReported: 0,
        staleReads: 0,
        storedCounter: 0,
      },
    },
    {
      faults: ['1s:wreck:C/disk'],
      expected: {
        pageFaults: { notHealth: 'attempts' },
        remoteFaultMs: { notHealth: 'of the faults that were served' },
        clashesReported: 0,
        staleReads: 0,
        storedCounter: null,
      },
    },
    {
      faults: ['5s:decay:C/disk=0'],
      expected: {
        pageFaults: { notHealth: 'attempts' },
        remoteFaultMs: { notHealth: 'of the faults that were served' },
        clashesReported: 0,
        staleReads: 0,
        storedCounter: null,
      },
    },
  ],
  causes: [
    {
      claim: 'resident pages make the second scan hit',
      metric: 'pageFaults',
      effect: 'lowers',
      factor: 2,
      with: { parameters: { pages: 64, updates: 'off' } },
      without: { parameters: { residentPages: 63 } },
    },
    {
      claim: 'locks prevent the clash',
      metric: 'clashesReported',
      effect: 'lowers',
      with: {},
      without: { parameters: { locking: 'off' } },
    },
    {
      claim: 'locking validates the cache',
      metric: 'staleReads',
      effect: 'lowers',
      with: {},
      without: { overrides: { args: { 'object-mapper': { validate: 'off' } } } },
    },
  ],
}
