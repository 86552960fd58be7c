import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { messages: 50 },
  otherAnswers: [
    { prediction: 'left', parameters: { serviceMs: 1 }, answer: /^Both get/ },
    { prediction: 'associative', parameters: { addressing: 'associative' }, answer: /^Neither/ },
  ],
  outage: [
    outage(['0ms:cut:cable=50'], {
      requestsLost: 5,
      deliveriesPerMessage: 0,
      migrationMs: { notHealth: 'the servers are connected' },
      queueAtMove: 0,
    }),
    outage(['28ms:crash:S1'], {
      requestsLost: 5,
      deliveriesPerMessage: 'lower',
      migrationMs: null,
      queueAtMove: null,
    }),
  ],
  causes: [
    lowers('requestsLost', 'the queue migrates with the port', {
      without: { parameters: { migration: 'left' } },
    }),
    raises('deliveriesPerMessage', 'only broadcast mode reaches every member', {
      factor: 3,
      with: { parameters: { addressing: 'broadcast' } },
      without: { parameters: { addressing: 'functional' } },
    }),
    lowers('requestsLost', 'in functional mode another member takes over', {
      with: { parameters: { addressing: 'functional', removeAtMs: 30 } },
      without: { parameters: { addressing: 'associative' } },
    }),
    raises('queueAtMove', 'asynchronous sends fill the queue', {
      without: { parameters: { call: 'rpc' } },
    }),
  ],
}
