import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  outage: [
    outage(['1ms:crash:root'], {
      answered: 0,
      second_lookup: null,
      second_lookup_servers: 0,
      after_move: null,
      stale_answers: { notHealth: 'Without answers, none is stale.' },
      root_queries: 'higher',
      messagesSent: { notHealth: 'The client repeats its query.' },
    }),
  ],
  causes: [
    lowers('root_queries', 'cached referrals spare the root', {
      without: { parameters: { resolution: 'recursive' } },
    }),
    raises('stale_answers', 'caching an address causes stale answers', {
      without: { parameters: { ttl: '0' } },
    }),
    lowers('messagesSent', 'caching an address saves messages', {
      without: { parameters: { ttl: '0' } },
    }),
    lowers('stale_answers', 'expiry ends the stale answers', {
      without: { parameters: { expiry: 'off' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'second', parameters: { resolution: 'recursive' }, answer: /^Three/ },
    { prediction: 'move', parameters: { ttl: '0' }, answer: /^Neither/ },
  ],
}
