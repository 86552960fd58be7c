import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 4000 },
  otherAnswers: [
    { prediction: 'mixed', parameters: { files: 'immutable' }, answer: /^All old/ },
    { prediction: 'survives', parameters: { replyAfterDisk: 'on' }, answer: /^The new/ },
  ],
}
