import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { stormMs: 2000 },
  otherAnswers: [
    { prediction: 'storm', parameters: { outward: 'on' }, answer: /^None/ },
    { prediction: 'reboot', parameters: { onReset: 'fail' }, answer: /^Once/ },
  ],
}
