import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'frame' },
  otherAnswers: [
    { prediction: 'useful', parameters: { frameBytes: 100 }, answer: /^Between/ },
    { prediction: 'capture', parameters: { access: 'oracle' }, answer: /^The one/ },
  ],
  outage: [
    {
      parameters: { stations: 2, taps: 'even' },
      faults: ['0ms:cut:cable=455'],
      expected: {
        captureRatio: null,
        captureAfterThreeRatio: null,
        luckiestToUnluckiestRatio: null,
        delayMs: null,
        delayP95Ms: null,
        goodputMbps: 0,
        throughputMbps: 0,
        efficiency: 0,
        framesAbandoned: 0,
        framesRefused: 0,
        lateCollisions: 0,
        silentLosses: 0,
        attemptsMax: 1,
        wireBusyPercent: { notHealth: 'lost frames occupy the cable too' },
        framesDeferredPercent: { notHealth: 'describes the senders' },
      },
    },
  ],
  causes: [
    {
      claim: 'long frames keep goodput near capacity',
      metric: 'goodputMbps',
      effect: 'raises',
      factor: 1.5,
      with: {},
      without: { parameters: { frameBytes: 64 } },
    },
    {
      claim: 'backoff favours the previous winner',
      metric: 'luckiestToUnluckiestRatio',
      effect: 'raises',
      factor: 2,
      with: { parameters: { turnaroundMicros: 0 } },
      without: { parameters: { access: 'oracle' } },
    },
  ],
}
