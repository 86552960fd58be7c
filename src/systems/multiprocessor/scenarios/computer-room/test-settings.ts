import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { increments: 100 },
  otherAnswers: [
    { prediction: 'padding', parameters: { data: 'neighbours' }, answer: /^Some/ },
    { prediction: 'flag', parameters: { coherence: 'off' }, answer: /forever/ },
  ],
  outage: [
    {
      faults: ['1ms:crash:M1'],
      expected: {
        busTransactions: 0,
        invalidations: 0,
        staleReads: { notHealth: 'counts wrong loads, and there are no loads' },
        rpcMs: null,
        propagationMs: null,
        breakEvenKm: null,
      },
    },
  ],
  causes: [
    {
      claim: 'sharing a line causes the bus traffic',
      metric: 'busTransactions',
      effect: 'raises',
      factor: 10,
      with: {},
      without: { parameters: { data: 'private' } },
    },
    {
      claim: 'invalidation prevents stale reads',
      metric: 'staleReads',
      effect: 'lowers',
      with: { parameters: { data: 'flag' } },
      without: { parameters: { coherence: 'off' } },
    },
    {
      claim: 'propagation dominates a distant call',
      metric: 'rpcMs',
      effect: 'raises',
      factor: 5,
      with: { parameters: { distanceMetres: 1000000 } },
      without: { parameters: { distanceMetres: 10 } },
    },
  ],
}
