import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'crash', parameters: { joinRate: 5 }, answer: /^Probes/ },
    { prediction: 'partition', parameters: { numbers: 16_000 }, answer: /^Only/ },
  ],
  byHand: [
    { parameters: { group: 'restricted' }, faults: ['300ms:call:D:join', '400ms:call:B:exit'] },
  ],
  outage: [
    outage(['0ms:crash:A', '0ms:crash:D'], {
      membershipFrames: 0,
      groupsPerId: 0,
      deniedJoins: 0,
      staleListEntries: 0,
      framesSent: { notHealth: 'it is a cost, which retries raise and crashes lower' },
    }),
    outage(['950ms:crash:A'], {
      membershipFrames: { notHealth: 'D creates its group later' },
      groupsPerId: 1,
      deniedJoins: 1,
      staleListEntries: null,
      framesSent: { notHealth: 'it is a cost, which retries raise and crashes lower' },
    }),
  ],
  causes: [
    raises('deniedJoins', 'the restriction refuses the guest', {
      without: { parameters: { group: 'open' } },
    }),
    raises('staleListEntries', 'only the application’s list goes stale', {
      without: { parameters: { list: 'no' } },
    }),
    raises('groupsPerId', 'a partition looks like an unused identifier', {
      factor: 2,
      with: { parameters: { numbers: 1 }, faults: ['950ms:cut:cable=300'] },
      without: { faults: [] },
    }),
    lowers('groupsPerId', 'a large identifier space makes a clash unlikely', {
      factor: 2,
      with: { faults: ['950ms:cut:cable=300'] },
      without: { parameters: { numbers: 1 } },
    }),
  ],
}
