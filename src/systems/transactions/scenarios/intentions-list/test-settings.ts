import { lowers, type TestSettings } from '../../../../testing/library/settings.ts'

export const settings: TestSettings = {
  otherAnswers: [
    { prediction: 'before-flag', parameters: { cutAfter: 8 }, answer: /^A = 5, B = 20/ },
    {
      prediction: 'twice',
      parameters: { cutAfter: 0 },
      answer: /^Only B/,
    },
    { prediction: 'relative', parameters: { intentions: 'absolute' }, answer: /^None/ },
  ],
  byHand: [
    { parameters: { entries: 3 }, faults: ['2s:call:A:write C 8', '3s:call:A:commit'] },
    {
      faults: [
        '2s:call:A:write A 8',
        '3s:crash:A',
        '3.1s:reboot:A',
        '4s:call:A:write A 9',
        '5s:call:A:commit',
      ],
    },
  ],
  outage: [
    {
      parameters: { cutAfter: 0 },
      faults: ['900ms:crash:F'],
      expected: {
        recoveredState: { text: 'unread' },
        balanceErrorUnits: null,
        replays: 0,
        entriesApplied: 0,
        listsDiscarded: 0,
        commitMs: null,
        recoveryMs: null,
      },
    },
    {
      parameters: { cutAfter: 0 },
      faults: ['600ms:wreck:F/disk1', '600ms:wreck:F/disk2'],
      expected: {
        recoveredState: { text: 'unread' },
        balanceErrorUnits: null,
        replays: 0,
        entriesApplied: 0,
        listsDiscarded: 0,
        commitMs: null,
        recoveryMs: null,
      },
    },
  ],
  causes: [
    lowers('balanceErrorUnits', 'idempotent entries make a redo harmless', {
      without: { parameters: { intentions: 'relative' } },
    }),
  ],
}
