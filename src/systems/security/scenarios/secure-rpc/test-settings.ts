import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { calls: 30 },
  otherAnswers: [
    { prediction: 'packets', parameters: { calls: 1 }, answer: /^Four/ },
    { prediction: 'reboot', parameters: { challenge: 'on' }, answer: /rejects/ },
  ],
}
