import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 2300 },
  otherAnswers: [
    { prediction: 'unlimited', parameters: { ioMsPerCompile: 1980 }, answer: /^More/ },
    {
      prediction: 'crash',
      parameters: { files: 4, cpuMsPerCompile: 200, biggestFactor: 1, ioMsPerCompile: 60 },
      answer: /^None/,
    },
  ],
}
