import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { fileKB: 640 },
  otherAnswers: [
    { prediction: 'bridge', parameters: { wanDelayMs: 10 }, answer: /^1 to 3/ },
    { prediction: 'loss', parameters: { failure: 'reboot', onReset: 'retry' }, answer: /^Twice/ },
  ],
}
