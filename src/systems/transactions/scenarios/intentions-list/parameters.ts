import {
  atLeast,
  byHandParameter,
  choiceParameter,
  numberParameter,
} from '../../../../scenario/document/authoring/shorthand.ts'
import type { Parameter } from '../../../../scenario/document/document.ts'

export const parameters: readonly Parameter[] = [
  choiceParameter('flag', 'The commit flag is set', {
    description:
      'Recovery can redo only the entries that were on stable storage when the server crashed.',
    values: { after: 'when the list is complete', before: 'before the list is complete' },
    fix: 'after',
  }),
  choiceParameter('reply', 'The client is told', {
    description: 'A reply cannot be taken back: what it says must stay true after any crash.',
    values: { after: 'when the flag is stable', before: 'before the flag is stable' },
    fix: 'after',
  }),
  choiceParameter('intentions', 'An entry holds', {
    description: 'Writing a new balance is idempotent. Adding an amount is not.',
    values: { absolute: 'the new balance', relative: 'the amount to add' },
    fix: 'absolute',
  }),
  numberParameter('entries', 'Entries in the list', [1, 2, 8], {
    description:
      'Accounts that the transaction changes: $5 go from the first to the second, and so on.',
  }),
  choiceParameter('end', 'The client ends with', {
    description: 'A commit applies the transaction’s updates, and an abort discards them.',
    values: { commit: 'commit', abort: 'abort' },
  }),
  numberParameter('cutAfter', 'Crash, after the commit begins (0: never)', [0, 8, 40], {
    description:
      'Counted in disk accesses of 25 ms; 0 means never. If the flag is set when the list is complete, the first one writes it and decides. Three more make it safe; then each entry takes four.',
    unit: 'accesses',
    step: 0.1,
  }),
  numberParameter('cutAgainAfter', 'Second crash, after the reboot (0: never)', [0, 0, 40], {
    description:
      'Counted in disk accesses; 0 means never. The first ones compare the copies on the disks, then the list is redone.',
    unit: 'accesses',
    step: 0.1,
  }),
  ...Object.entries({ A: 10, B: 15, C: 10 }).map(([account, usual], i) =>
    numberParameter(`opening${account}`, `Opening balance of ${account}`, [0, usual, 9999], {
      description: `Account ${account} starts with this balance, if it exists: there is one account for each entry in the list.`,
      ...(i > 0 && { usedWhen: [atLeast('entries', i + 1)] }),
      unit: 'dollars',
      typed: true,
    }),
  ),
  choiceParameter('abortsAbandoned', 'Abort abandoned transactions', {
    description:
      'Whether the server aborts a transaction that a client has left open, when that client begins another.',
    default: 'off',
  }),
  byHandParameter(),
]
