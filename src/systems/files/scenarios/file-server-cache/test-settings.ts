import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  otherAnswers: [
    {
      prediction: 'doubled',
      parameters: { clients: 10, localityPercent: 20, writes: 'delayed' },
      answer: /noticeably/,
    },
    { prediction: 'lost', parameters: { cacheKB: 0 }, answer: /^None/ },
  ],
}
