import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  causes: [
    lowers(
      'remoteToLocalRatio',
      'the remote reader wins by its faster disk, even without read-ahead',
      {
        factor: 1.5,
        with: { parameters: { readAhead: 'off' } },
        without: { parameters: { localDiskMs: 20 } },
      },
    ),
    lowers('remoteToLocalRatio', 'read-ahead widens the lead', {
      without: { parameters: { readAhead: 'off' } },
    }),
    raises('remoteToLocalRatio', 'the advantage ends when clients queue for the server', {
      factor: 1.8,
      with: { parameters: { clients: 10 } },
      without: { parameters: { clients: 1 } },
    }),
  ],
  otherAnswers: [
    {
      prediction: 'page',
      parameters: { cache: 'warm' },
      answer: /messages’ time/,
    },
    {
      prediction: 'crossover',
      parameters: { clients: 2 },
      answer: /^D/,
    },
  ],
  outage: [
    outage(['0ms:crash:F'], {
      pageMs: null,
      concurrentPageMs: null,
      localPageMs: { notHealth: 'W has its own disk' },
      remoteToLocalRatio: null,
      diskBusyPercent: null,
      readAheadHits: 'lower',
      cacheHitPercent: null,
      exchangeMs: { notHealth: 'includes the requests of W' },
    }),
    outage(['1s:wreck:F/disk'], {
      pageMs: null,
      concurrentPageMs: null,
      localPageMs: { notHealth: 'W has its own disk' },
      remoteToLocalRatio: null,
      diskBusyPercent: { notHealth: 'until the last page that was read' },
      readAheadHits: 'lower',
      cacheHitPercent: 'lower',
      exchangeMs: { notHealth: 'includes the requests of W' },
    }),
  ],
}
