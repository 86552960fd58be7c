import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'packet' },
  otherAnswers: [
    { prediction: 'suspected', parameters: { world: 'dead-before' }, answer: /times out/ },
    { prediction: 'orphan', parameters: { orphanExtermination: 'on' }, answer: /at once/ },
  ],
}
