import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'twice', parameters: { resend: 'idempotent' }, answer: /^They ignore/ },
    { prediction: 'crashed', parameters: { class: '1', members: 1 }, answer: /^Nobody/ },
  ],
}
