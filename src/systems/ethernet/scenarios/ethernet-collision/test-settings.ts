import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'frame' },
  otherAnswers: [
    { prediction: 'fixed-backoff', parameters: { backoff: 'on' }, answer: /^Both get/ },
    { prediction: 'silent', parameters: { network: 'eth3' }, answer: /^Not on any/ },
  ],
}
