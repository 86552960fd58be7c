import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { calls: 10 },
  otherAnswers: [
    { prediction: 'alias', parameters: { aliased: 'no' }, answer: /^Yes/ },
    { prediction: 'reboot', parameters: { bindingCheck: 'off' }, answer: /executes/ },
  ],
}
