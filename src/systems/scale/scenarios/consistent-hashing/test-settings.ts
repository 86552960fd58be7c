import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  outage: [
    outage(['1ms:crash:N42'], {
      keys_lost: 1,
      lookup_hops: null,
      keys_moved: { notHealth: 'The join does not involve the keys of N42.' },
      largest_share: { notHealth: 'The other servers keep their keys.' },
      messagesSent: { notHealth: 'The lookup is repeated.' },
    }),
  ],
  causes: [
    lowers('keys_moved', 'a ring moves fewer keys than hash mod n', {
      factor: 3,
      with: { parameters: { scheme: 'ring' } },
      without: { parameters: { scheme: 'modulo' } },
    }),
    lowers('largest_share', 'virtual nodes even out the load', {
      with: { parameters: { scheme: 'virtual' } },
      without: { parameters: { scheme: 'ring' } },
    }),
    lowers('lookup_hops', 'fingers shorten a lookup', {
      factor: 3,
      without: { parameters: { fingers: 'off' } },
    }),
  ],
  otherAnswers: [
    { prediction: 'join', parameters: { scheme: 'modulo' }, answer: /^Nine keys/ },
    { prediction: 'hops', parameters: { fingers: 'off' }, answer: /^Four/ },
  ],
}
