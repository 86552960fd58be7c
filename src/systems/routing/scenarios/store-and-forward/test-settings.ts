import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 2200 },
  scale: { messagesPerCall: 100 },
  otherAnswers: [
    { prediction: 'size', parameters: { packetBytes: 532 }, answer: /same time/ },
    { prediction: 'cut', parameters: { service: 'circuit' }, answer: /^Only/ },
    { prediction: 'reboot', parameters: { service: 'datagram' }, answer: /^All/ },
  ],
}
