import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    { prediction: 'miss', parameters: { w: 3 }, answer: /^None/ },
    { prediction: 'inversion', parameters: { writeBack: 'on' }, answer: /^None/ },
  ],
  outage: [
    {
      parameters: { fanOut: 'sequential' },
      faults: ['0ms:crash:S1', '0ms:crash:S2', '0ms:crash:S3'],
      expected: {
        staleReads: 0,
        readInversions: 0,
        readMs: null,
        writeMs: null,
        framesPerRead: null,
        framesPerWrite: null,
        writesRefused: 4,
        unavailableMs: 'higher',
      },
    },
    {
      parameters: { fanOut: 'parallel' },
      faults: ['0ms:crash:S1', '0ms:crash:S2', '0ms:crash:S3'],
      expected: {
        staleReads: 0,
        readInversions: 0,
        readMs: null,
        writeMs: null,
        framesPerRead: null,
        framesPerWrite: null,
        writesRefused: 4,
        unavailableMs: 'higher',
      },
    },
  ],
  causes: [
    {
      claim: 'overlapping quorums prevent stale reads',
      metric: 'staleReads',
      effect: 'lowers',
      with: {},
      without: { parameters: { w: 2 } },
    },
    {
      claim: 'a smaller R makes reads cheaper',
      metric: 'framesPerRead',
      effect: 'lowers',
      with: { parameters: { r: 1, w: 5 } },
      without: { parameters: { r: 3 } },
    },
    {
      claim: 'lazy propagation makes reads stale',
      metric: 'staleReads',
      effect: 'raises',
      with: { parameters: { scheme: 'lazy' } },
      without: { parameters: { scheme: 'available-copies' } },
    },
    {
      claim: 'write-back prevents inversions',
      metric: 'readInversions',
      effect: 'lowers',
      with: {
        parameters: { writeBack: 'on' },
        faults: ['215ms:cut:cable=125', '1050ms:heal:cable'],
      },
      without: { parameters: { writeBack: 'off' } },
    },
    {
      claim: 'parallel calls overlap the disk writes',
      metric: 'writeMs',
      effect: 'lowers',
      with: { parameters: { fanOut: 'parallel' } },
      without: { parameters: { fanOut: 'sequential' } },
    },
  ],
}
