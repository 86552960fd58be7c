import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 5430 },
  otherAnswers: [
    { prediction: 'freeze', parameters: { addressSpaceKB: 64 }, answer: /^Under/ },
    { prediction: 'crash', parameters: { dirtyKBps: 0 }, answer: /^Nowhere/ },
  ],
}
