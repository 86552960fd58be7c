import { lowers, outage, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'mixed', parameters: { files: 'in-place' }, answer: /^The new/ },
    { prediction: 'survives', parameters: { replyAfterDisk: 'on' }, answer: /^The new/ },
  ],
  outage: [
    outage(['4500ms:wreck:F1/disk', '4500ms:wreck:F2/disk', '4500ms:crash:F1', '4500ms:crash:F2'], {
      versionsMixed: null,
      consistencyFrames: { notHealth: 'It measures work done.' },
      versionsLive: 0,
      recoveredState: { text: 'lost' },
      readMs: null,
      transferMs: null,
      transferKBps: null,
      largestMoveBytes: { notHealth: 'It covers what succeeded before the fault.' },
      memoryAloneSeconds: null,
      collectedAfterHours: null,
    }),
  ],
  causes: [
    lowers('versionsMixed', 'immutability prevents torn reads', {
      without: { parameters: { files: 'in-place' } },
    }),
    lowers('consistencyFrames', 'immutable copies need no validation', {
      without: { parameters: { files: 'in-place' } },
    }),
  ],
}
