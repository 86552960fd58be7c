import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'frame' },
  otherAnswers: [
    { prediction: 'fixed-backoff', parameters: { backoff: 'on' }, answer: /^Both get/ },
    { prediction: 'silent', parameters: { network: 'eth3' }, answer: /^More than/ },
  ],
  outage: [
    {
      faults: ['0ms:cut:cable=1250'],
      expected: {
        delayMs: null,
        fragmentBitsMin: null,
        fragmentBitsMax: null,
        framesAbandoned: 0,
        lateCollisions: 0,
        silentLosses: 0,
        fragments: 0,
        attemptsMax: 1,
      },
    },
  ],
  causes: [
    {
      claim: 'random backoff breaks the symmetry',
      metric: 'framesAbandoned',
      effect: 'lowers',
      with: {},
      without: { parameters: { backoff: 'off' } },
    },
    {
      claim: 'a round trip that outlasts the frame hides a collision',
      metric: 'silentLosses',
      effect: 'raises',
      with: { parameters: { cableMetres: 8000 } },
      without: { parameters: { frameBytes: 128 } },
    },
    {
      claim: 'padding makes collisions detectable',
      metric: 'silentLosses',
      effect: 'lowers',
      with: { parameters: { frameBytes: 8 } },
      without: { parameters: { padding: 'off' } },
    },
  ],
}
