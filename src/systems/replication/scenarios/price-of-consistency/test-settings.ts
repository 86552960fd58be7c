import { lowers, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'miss', parameters: { w: 3 }, answer: /^None/ },
    { prediction: 'inversion', parameters: { writeBack: 'on' }, answer: /^None/ },
  ],
  byHand: [
    {
      parameters: { scheme: 'available-copies' },
      faults: ['300ms:crash:S1', '400ms:call:A:write', '3s:reboot:S1', '5s:call:A:read'],
    },
    { faults: ['300ms:reboot:A', '400ms:call:A:write'] },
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
    lowers('staleReads', 'overlapping quorums prevent stale reads', {
      without: { parameters: { w: 2 } },
    }),
    lowers('framesPerRead', 'a smaller R makes reads cheaper', {
      with: { parameters: { r: 1, w: 5 } },
      without: { parameters: { r: 3 } },
    }),
    raises('staleReads', 'lazy propagation makes reads stale', {
      with: { parameters: { scheme: 'lazy' } },
      without: { parameters: { scheme: 'available-copies' } },
    }),
    lowers('readInversions', 'write-back prevents inversions', {
      with: {
        parameters: { writeBack: 'on' },
        faults: ['215ms:cut:cable=125', '1050ms:heal:cable'],
      },
      without: { parameters: { writeBack: 'off' } },
    }),
    lowers('writeMs', 'parallel calls overlap the disk writes', {
      with: { parameters: { fanOut: 'parallel' } },
      without: { parameters: { fanOut: 'sequential' } },
    }),
  ],
}
