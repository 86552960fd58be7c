import type { TestSettings } from '../../../../testing/library/settings.ts'
import { changes, lowers, outage, raises } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'freeze', parameters: { addressSpaceKB: 64 }, answer: /^From/ },
    { prediction: 'crash', parameters: { dirtyKBps: 0 }, answer: /^Nowhere/ },
  ],
  byHand: [
    {
      parameters: { method: 'freeze-and-copy', addressSpaceKB: 64 },
      faults: [
        ...[1, 2, 3].map((n) => `90ms:lose:C.client-user/send1/REPLY.${n}`),
        '90ms:call:C:call',
        '100ms:call:Old:migrate',
      ],
    },
    {
      parameters: { method: 'freeze-and-copy', addressSpaceKB: 64 },
      faults: ['100ms:call:Old:migrate', '389.5ms:crash:New'],
    },
    {
      parameters: { method: 'freeze-and-copy', addressSpaceKB: 64 },
      faults: ['50ms:call:C:call', '100ms:call:Old:migrate', '1s:call:C:call'],
    },
    { parameters: { addressSpaceKB: 256 }, faults: ['100ms:call:Old:migrate'] },

    {
      parameters: { method: 'freeze-and-copy' },
      faults: ['100ms:call:Old:migrate', '500ms:call:C:call'],
    },
  ],
  outage: [
    outage(['2s:crash:Old'], {
      freezeMs: null,
      finalCopyMs: null,
      copySeconds: null,
      sendDelayMs: null,
      precopyRounds: 0,
      copiedKB: 'lower',
      rebindFrames: { notHealth: 'a count of frames' },
      runningCopyState: { text: 'nowhere' },
    }),
  ],
  causes: [
    lowers('freezeMs', 'pre-copy shortens the freeze', {
      factor: 5,
      with: { parameters: { addressSpaceKB: 256 } },
      without: { parameters: { method: 'freeze-and-copy' } },
    }),
    raises('copiedKB', 'dirty pages are copied again', {
      with: { parameters: { addressSpaceKB: 256 } },
      without: { parameters: { dirtyKBps: 0 } },
    }),
    changes('sendDelayMs', 'REPLY-PENDING keeps the client waiting', {
      with: { parameters: { addressSpaceKB: 256, method: 'freeze-and-copy' } },
      without: { parameters: { replyPending: 'off' } },
    }),
    changes('runningCopyState', 'asking New avoids two copies', {
      with: { parameters: { happens: 'word-lost' } },
      without: { parameters: { inDoubt: 'goes-on' } },
    }),
    changes('runningCopyState', 'asking New avoids losing the program', {
      with: { parameters: { happens: 'call-lost' } },
      without: { parameters: { inDoubt: 'gives-up' } },
    }),
  ],
}
