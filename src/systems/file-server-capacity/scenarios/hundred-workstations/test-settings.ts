import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { workstations: 100 },
  otherAnswers: [
    { prediction: 'forty', parameters: { threads: 1 }, answer: /16/ },
    { prediction: 'upgrade', parameters: { serverSpeedup: 2 }, answer: /fraction/ },
  ],
}
