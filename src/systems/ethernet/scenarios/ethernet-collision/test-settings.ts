import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'fixed-backoff', parameters: { backoff: 'on' }, answer: /^Both get/ },
    { prediction: 'silent', parameters: { network: 'eth3' }, answer: /^Both/ },
  ],
  byHand: [{ parameters: { network: 'eth10' }, faults: ['0ms:call:S1:send S2 8'] }],
  outage: [
    outage(['0ms:cut:cable=1250'], {
      delayMs: null,
      fragmentBitsMin: null,
      fragmentBitsMax: null,
      framesAbandoned: 0,
      lateCollisions: 0,
      silentLosses: 0,
      fragments: 0,
      attemptsMax: 1,
    }),
  ],
  causes: [
    lowers('framesAbandoned', 'random backoff breaks the symmetry', {
      without: { parameters: { backoff: 'off' } },
    }),
    raises('silentLosses', 'a round trip that outlasts the frame hides a collision', {
      with: { parameters: { cableMetres: 8000 } },
      without: { parameters: { frameBytes: 128 } },
    }),
    lowers('silentLosses', 'padding makes collisions detectable', {
      with: { parameters: { frameBytes: 8 } },
      without: { parameters: { padding: 'off' } },
    }),
  ],
}
