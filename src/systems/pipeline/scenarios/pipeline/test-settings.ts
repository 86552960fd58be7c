import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'makespan', parameters: { formatMs: 15 }, answer: /^About half/ },
    { prediction: 'restart', parameters: { records: 10 }, answer: /^Nothing/ },
  ],
  outage: [
    {
      faults: ['1500ms:crash:D'],
      expected: {
        makespanMs: null,
        speedupRatio: null,
        throughputPerSecond: null,
        stageBusyPercent: null,
        outputState: null,
        bufferPeak: { notHealth: 'memory used' },
        recordsLost: 'higher',
      },
    },
    {
      faults: ['1500ms:reboot:B'],
      expected: {
        makespanMs: null,
        speedupRatio: 'lower',
        throughputPerSecond: 'lower',
        stageBusyPercent: { notHealth: 'work done' },
        outputState: { text: 'e34cb5c9' },
        bufferPeak: { notHealth: 'memory used' },
        recordsLost: 5,
      },
    },
  ],
  causes: [
    {
      claim: 'the slowest stage sets the throughput',
      metric: 'makespanMs',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { formatMs: 10 } },
    },
    {
      claim: 'separate processors let the stages overlap',
      metric: 'makespanMs',
      effect: 'lowers',
      factor: 1.8,
      with: {},
      without: { parameters: { processors: 1 } },
    },
    {
      claim: 'a faster producer fills the buffer',
      metric: 'bufferPeak',
      effect: 'raises',
      factor: 2,
      with: {},
      without: { parameters: { readMs: 40 } },
    },
    {
      claim: 'buffers absorb variation',
      metric: 'throughputPerSecond',
      effect: 'raises',
      with: { parameters: { formatMs: 10, variationPercent: 100, bufferRecords: 8 } },
      without: { parameters: { bufferRecords: 0 } },
    },
  ],
}
