import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  readyMs: 400,
  unused: ['opens', 'opensPerMinute', 'sharedPercent', 'savePercent'],
  values: { spareCopy: 'on' },
  buttons: [
    { label: 'W2 opens the file', calls: ['W2:open'] },
    { label: 'W2 reads', calls: ['W2:read'] },
    {
      label: 'W1 writes x{n} and closes the file',
      calls: ['W1:write x{n}; W1:close'],
      result: 'close',
    },
  ],
  reasons: [
    'fetches the file',
    'uses its cached',
    'reads locally',
    'acknowledges the store',
    'cannot open',
    'gives up storing',
    'from its spare copy',
  ],
  questions: [
    {
      question: 'What does W2 read if W1 writes while W2 has the file open?',
      answer:
        'It still reads the old version. Under session semantics, another workstation’s write appears only at the next open.',
      steps: ['W2:open', 'W1:write x1; W1:close', 'W2:read'],
      shows: ['W2*Read*: v0', '↳*session semantics'],
    },
    {
      question: 'Can W2 open an old version if it is cut off while W1 writes?',
      answer:
        'Yes. INVALIDATE does not reach W2, so F drops its callback. W2 still trusts that callback, and opens its old copy even after the network has healed.',
      steps: ['W2:open', 'isolate:W2; W1:write x1; W1:close', 'heal:cable; W2:open'],
      shows: ['W2*: v0 (stale)', '↳ W2 uses its cached v0', '✕', '[Restart W2]'],
    },
  ],
  deadEnds: [
    {
      when: 'cannot open the file*F reports an error',
      until: 'acknowledges the store',
      says: 'F could not supply the file. Without a good spare copy, it cannot repair a damaged block by itself.',
    },
    {
      when: 'the stale v',
      until: '{machine} sends',
      afterRepair: true,
      says: 'F will not tell {machine} that its copy is old. A restart empties its cache.',
      remedy: { label: 'Restart {machine}', do: 'reboot:{machine}' },
    },
  ],
}
