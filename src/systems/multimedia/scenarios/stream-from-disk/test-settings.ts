import { lowers, outage, raises, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  scale: { blocks: 40 },
  otherAnswers: [
    { prediction: 'admitted', parameters: { blockKB: 128 }, answer: /^Three/ },
    { prediction: 'overload', parameters: { streams: 3 }, answer: /^No viewer/ },
  ],
  outage: [
    outage(['0ms:crash:F'], {
      streamsAdmitted: 0,
      streamsGlitched: 4,
      glitches: 16,
      seekMs: { notHealth: 'work done' },
      bufferKB: 0,
    }),
    outage(['500ms:crash:F'], {
      streamsAdmitted: { notHealth: 'they were admitted before the crash' },
      streamsGlitched: 4,
      glitches: 10,
      seekMs: { notHealth: 'work done' },
      bufferKB: 'lower',
    }),
  ],
  causes: [
    raises('streamsAdmitted', 'larger blocks make room for more streams', {
      with: { parameters: { streamKbps: 3400, blockKB: 128 } },
      without: { parameters: { blockKB: 64 } },
    }),
    lowers('glitches', 'admission control protects the admitted viewers', {
      with: { parameters: { streamKbps: 3400, blocks: 8 } },
      without: { parameters: { admission: 'off' } },
    }),
    lowers('glitches', 'deadlines keep bulk reads from delaying viewers', {
      with: { parameters: { bulk: 'on' } },
      without: { parameters: { scheduler: 'fifo' } },
    }),
    raises('streamsGlitched', 'overload makes viewers late under FIFO too', {
      with: { parameters: { streamKbps: 3400, blocks: 8, admission: 'off', scheduler: 'fifo' } },
      without: { parameters: { streams: 3 } },
    }),
  ],
}
