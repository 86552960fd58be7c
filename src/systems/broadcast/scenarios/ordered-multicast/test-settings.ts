import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'unordered', parameters: { ordering: 'pb' }, answer: /^Yes/ },
    { prediction: 'survives', parameters: { resilience: 1 }, answer: /including C1/ },
    { prediction: 'resilient', parameters: { acks: 'not-awaited' }, answer: /lost/ },
  ],
}
