import { changes, lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  scale: { trips: 10 },
  otherAnswers: [
    { prediction: 'top-abort', parameters: { childCommit: 'at-once' }, answer: /^Booked/ },
  ],
  outage: [
    outage(['0ms:crash:D'], {
      actionsRedone: { notHealth: 'It measures work done.' },
      childAborts: 'higher',
      topAborts: 1,
      bookingMs: null,
      recoveredState: { text: 'free' },
    }),
  ],
  causes: [
    lowers('actionsRedone', 'nesting saves repeated bookings', {
      without: { parameters: { nesting: 'off' } },
    }),
    changes('recoveredState', 'a provisional commit can be undone', {
      with: { parameters: { end: 'abort' } },
      without: { parameters: { childCommit: 'at-once' } },
    }),
  ],
}
