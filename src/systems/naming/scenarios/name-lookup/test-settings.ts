import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'moved-names', parameters: { hintCheck: 'trusted' }, answer: /^F1 opens/ },
    { prediction: 'central', parameters: { scheme: 'multicast' }, answer: /^Yes/ },
  ],
  outage: [
    {
      faults: ['0ms:cut:cable=150'],
      expected: {
        lookupFrames: 'higher',
        hintHits: 0,
        staleHintExtraFrames: null,
        opensFailed: 60,
        openMs: null,
      },
    },
    {
      faults: ['700ms:cut:cable=150'],
      expected: {
        lookupFrames: 'higher',
        hintHits: 'lower',
        staleHintExtraFrames: null,
        opensFailed: 42,
        openMs: { notHealth: 'of the successful opens' },
      },
    },
  ],
  causes: [
    {
      claim: 'the name cache makes lookups rare',
      metric: 'lookupFrames',
      effect: 'lowers',
      factor: 4,
      with: {},
      without: { parameters: { hints: 'off' } },
    },
    {
      claim: 'a move makes a hint stale',
      metric: 'staleHintExtraFrames',
      effect: 'raises',
      with: {},
      without: { parameters: { moveEverySeconds: 0 } },
    },
    {
      claim: 'multicast does not depend on the name server',
      metric: 'opensFailed',
      effect: 'lowers',
      with: {},
      without: { parameters: { scheme: 'central' } },
    },
    {
      claim: 'the name server’s crash makes the opens fail',
      metric: 'opensFailed',
      effect: 'raises',
      with: { parameters: { scheme: 'central' } },
      without: { parameters: { dies: 'nobody' } },
    },
  ],
}
