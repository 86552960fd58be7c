import { raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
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
    raises('goodputMbps', 'long frames keep goodput near capacity', {
      factor: 1.5,
      without: { parameters: { frameBytes: 64 } },
    }),
    raises('luckiestToUnluckiestRatio', 'backoff favours the previous winner', {
      factor: 2,
      with: { parameters: { turnaroundMicros: 0 } },
      without: { parameters: { access: 'oracle' } },
    }),
  ],
}
