import type { TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 5430 },
  otherAnswers: [
    { prediction: 'freeze', parameters: { addressSpaceKB: 64 }, answer: /^From/ },
    { prediction: 'crash', parameters: { dirtyKBps: 0 }, answer: /^Nowhere/ },
  ],
  outage: [
    {
      faults: ['2s:crash:Old'],
      expected: {
        freezeMs: null,
        finalCopyMs: null,
        copySeconds: null,
        sendDelayMs: null,
        precopyRounds: 0,
        copiedKB: 'lower',
        rebindFrames: { notHealth: 'a count of frames' },
        runningCopyState: { text: 'nowhere' },
      },
    },
  ],
  causes: [
    {
      claim: 'pre-copy shortens the freeze',
      metric: 'freezeMs',
      effect: 'lowers',
      factor: 5,
      with: { parameters: { addressSpaceKB: 256 } },
      without: { parameters: { method: 'freeze-and-copy' } },
    },
    {
      claim: 'dirty pages are copied again',
      metric: 'copiedKB',
      effect: 'raises',
      with: { parameters: { addressSpaceKB: 256 } },
      without: { parameters: { dirtyKBps: 0 } },
    },
    {
      claim: 'REPLY-PENDING keeps the client waiting',
      metric: 'sendDelayMs',
      effect: 'changes',
      with: { parameters: { addressSpaceKB: 256, method: 'freeze-and-copy' } },
      without: { parameters: { replyPending: 'off' } },
    },
    {
      claim: 'asking New avoids two copies',
      metric: 'runningCopyState',
      effect: 'changes',
      with: { parameters: { happens: 'word-lost' } },
      without: { parameters: { inDoubt: 'goes-on' } },
    },
    {
      claim: 'asking New avoids losing the program',
      metric: 'runningCopyState',
      effect: 'changes',
      with: { parameters: { happens: 'call-lost' } },
      without: { parameters: { inDoubt: 'gives-up' } },
    },
  ],
}
