import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message' },
  scale: { fileKB: 1000 },
  otherAnswers: [
    { prediction: 'rate', parameters: { overlap: 'on' }, answer: /^Nearly/ },
    { prediction: 'upgrade', parameters: { protocolMicros: 0 }, answer: /^Several/ },
    { prediction: 'layered', parameters: { protocol: 'lean' }, answer: /^Also/ },
    { prediction: 'loss', parameters: { protocol: 'layered' }, answer: /^Only/ },
  ],
}
