import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  causes: [
    {
      claim: 'the remote reader wins by its faster disk, even without read-ahead',
      metric: 'remoteToLocalRatio',
      effect: 'lowers',
      factor: 1.5,
      with: { parameters: { readAhead: 'off' } },
      without: { parameters: { localDiskMs: 20 } },
    },
    {
      claim: 'read-ahead widens the lead',
      metric: 'remoteToLocalRatio',
      effect: 'lowers',
      with: {},
      without: { parameters: { readAhead: 'off' } },
    },
    {
      claim: 'the advantage ends when clients queue for the server',
      metric: 'remoteToLocalRatio',
      effect: 'raises',
      factor: 1.8,
      with: { parameters: { clients: 10 } },
      without: { parameters: { clients: 1 } },
    },
  ],
  otherAnswers: [
    {
      prediction: 'page',
      parameters: { cache: 'warm' },
      answer: /network’s 6 ms/,
    },
    {
      prediction: 'crossover',
      parameters: { clients: 2 },
      answer: /^D/,
    },
  ],
  outage: [
    {
      faults: ['0ms:crash:F'],
      expected: {
        pageMs: null,
        localPageMs: { notHealth: 'W has its own disk' },
        remoteToLocalRatio: null,
        diskBusyPercent: null,
        readAheadHits: 'lower',
        cacheHitPercent: null,
        exchangeMs: { notHealth: 'includes the requests of W' },
      },
    },
    {
      faults: ['1s:wreck:F/disk'],
      expected: {
        pageMs: null,
        localPageMs: { notHealth: 'W has its own disk' },
        remoteToLocalRatio: null,
        diskBusyPercent: { notHealth: 'until the last page that was read' },
        readAheadHits: 'lower',
        cacheHitPercent: 'lower',
        exchangeMs: { notHealth: 'includes the requests of W' },
      },
    },
  ],
}
