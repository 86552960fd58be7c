import { every } from '../../../../scenario/document/authoring/case-parts.ts'
import { fault, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'
import {
  type ActionQuestion,
  type EndingQuestion,
  type EndingSituation,
  follows,
  not,
  type Practice,
} from '../../../../scenario/document/story/practice.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'

const TRANSFER = 'The client tries once to move $5 from A = 10 to B = 15.'
const since = (ms: number) => ({ picture: { from: { ms } } })
/** The history begins with B's update, because a longer one does not fit beside the stage. */
const ALIKE = { given: TRANSFER, ...since(1304) }
const SINCE_COMMIT = since(1406.3)
/** The history draws a write only once both disks have it, so it would lack one that the stage already shows. */
const ONLY_STAGE = { picture: { from: { ms: 1406.3 }, figures: ['topology'] } }
const restart = (ms: number): Intervention => fault(ms, 'reboot', 'F')

function strikes(id: string, its: Intervention, rest?: Partial<EndingSituation>): EndingSituation {
  return { id, fault: its, ...rest, overrides: { cutAfter: 0, ...rest?.overrides } }
}

const ENDING = {
  ...ALIKE,
  kind: 'ending',
  question: 'What do the accounts hold in the end?',
} as const
const UNCHANGED = { text: 'A = 10 and B = 15', when: [metricIs('recoveredState', '=', 'before')] }
const MOVED = { text: 'A = 5 and B = 20', when: [metricIs('recoveredState', '=', 'after')] }
const FIVE_MISSING = every('Client: transfer', { result: '$5 missing' })
const leaves = (balance: number) => ({
  occurs: { kind: 'balanceIs', where: { balance }, after: { kind: 'reboot' } },
})
const EARLY_FLAG = {
  picture: { ...ONLY_STAGE.picture, from: { ms: 1204.3 } },
  overrides: { flag: 'before' },
  given: `${TRANSFER} Here F keeps the entries in memory until it has set the flag.`,
}

const ending: EndingQuestion = {
  ...ENDING,
  choices: [UNCHANGED, MOVED, { text: 'A = 5 and B = 15', when: [FIVE_MISSING, leaves(5)] }],
  situations: [
    strikes('list-is-complete', restart(1406.4), {
      rule: 'ignore',
      because:
        'Both entries are on disk, but the flag is not set, so recovery ignores them. The transaction has aborted, and the client’s COMMIT comes too late.',
    }),
    strikes('flag-on-one-disk', restart(1460), {
      rule: 'restart',
      // The stage would say whether such a flag counts as set.
      picture: { ...ALIKE.picture, figures: ['sequence'], show: { cards: false } },
      because:
        'Stable storage completes a write that has reached disk 1, so F finds the flag **set**. It applies the list, and then clears the flag.',
      reveal: { ...ONLY_STAGE.picture, show: {} },
      given: `${TRANSFER} F has written the flag to disk 1, but has not touched disk 2’s copy. Of two good copies, stable storage keeps the newer.`,
    }),
    strikes('one-account-updated', restart(1600), {
      rule: 'redo',
      ...ONLY_STAGE,
      reveal: { highlight: [] },
      because:
        'The flag is set, so recovery **redoes** the whole list. Writing 5 to A a second time changes nothing, and B gets its 20.',
    }),
    strikes('client-crashes-before-commit', fault(1406.4, 'crash', 'A'), { rule: 'intend' }),
    strikes('client-crashes-after-commit', fault(1460, 'crash', 'A'), {
      ...ONLY_STAGE,
      rule: 'commit',
    }),
    strikes('cut-off-with-commit', fault(1420, 'isolate', 'F'), {
      ...SINCE_COMMIT,
      rule: 'commit',
    }),
    strikes('cut-off-without-commit', fault(1390, 'isolate', 'F'), { rule: 'intend' }),
    strikes('commit-is-lost', fault(1406.578636, 'lose', 'A.client/send4/SEND.1'), {
      rule: 'resend',
      ...SINCE_COMMIT,
      given: `${TRANSFER} It resends a request that gets no reply.`,
      because:
        'F keeps the transaction open, and the client resends COMMIT. F then sets the flag and applies the list, as it would have without the loss.',
    }),
    strikes('early-reply', restart(1420), {
      rule: 'ignore',
      overrides: { reply: 'before' },
      given: `${TRANSFER} Here F replies before it writes the flag.`,
      because:
        'The flag decides, not the reply. It is not set, so recovery ignores the list, although the client has been told COMMITTED.',
    }),
    strikes('early-flag-without-entries', restart(1290), {
      rule: 'redo',
      ...EARLY_FLAG,
      because:
        'Recovery finds the flag set, but the restart has erased both entries. There is nothing to redo, so a committed transfer is lost.',
    }),
    strikes('early-flag-with-one-entry', restart(1400), {
      rule: 'redo',
      ...EARLY_FLAG,
      because:
        'Recovery finds the flag set, and redoes the one entry that is on disk. B’s entry was only in memory, so $5 is missing.',
    }),
  ],
}

const AMOUNTS = { overrides: { intentions: 'relative' } }

const endingWithAmounts: EndingQuestion = {
  ...ENDING,
  ...SINCE_COMMIT,
  given: `${TRANSFER} Here an entry holds the amount to add, not the new balance.`,
  choices: [
    UNCHANGED,
    MOVED,
    { text: 'A = 0 and B = 20', when: [FIVE_MISSING, leaves(0)] },
    { text: 'A = 0 and B = 25', when: [leaves(0), leaves(25)] },
  ],
  situations: [
    strikes('amounts-not-yet-added', restart(1530), {
      rule: 'redo',
      ...AMOUNTS,
      because:
        'The flag is set, and F has not changed an account yet. Recovery adds each amount for the first time, so the result happens to be right.',
    }),
    strikes('one-amount-added', restart(1620), {
      rule: 'redo',
      ...AMOUNTS,
      ...ONLY_STAGE,
      because:
        'Recovery cannot tell that A is already debited, and redoes the whole list. A loses $5 twice, and B gains $5 once.',
    }),
    strikes('both-amounts-added', restart(1770), {
      rule: 'redo',
      ...AMOUNTS,
      because:
        'The flag is still set, so recovery adds both amounts again. The total is right, but the money has moved twice.',
    }),
    strikes('amounts-added-and-flag-cleared', restart(1850), {
      rule: 'ignore',
      ...AMOUNTS,
      ...ONLY_STAGE,
      because:
        'The entries are still on disk, but F has cleared the flag. Recovery ignores them, so nothing is added twice.',
    }),
  ],
}

const applies = (entry: number) => ({ kind: 'carriedOut', where: { entry } })
/** F crashes at each of these times, and restarts 50 ms later. */
const crashes = (...times: number[]) => ({
  machine: 'F',
  at: { kind: 'reboot', nth: -1 },
  overrides: { cutAfter: 0 },
  interventions: times.flatMap((ms) => [fault(ms, 'crash', 'F'), restart(ms + 50)]),
})

const onRestart: ActionQuestion = {
  ...ALIKE,
  kind: 'action',
  title: 'F is about to restart',
  question: 'How many entries does recovery apply?',
  withinMs: 700,
  choices: [
    { text: 'Two', when: [follows('redo'), applies(1), applies(2)] },
    { text: 'One', when: [{ kind: 'carriedOut' }, not(applies(2))] },
    { text: 'None', when: [not({ kind: 'carriedOut' }), { kind: 'recoveryClose' }] },
  ],
  situations: [
    {
      id: 'restart-with-half-a-list',
      ...crashes(1320),
      because: 'A’s entry is on disk, but an entry counts for nothing without the flag.',
    },
    {
      id: 'restart-with-all-applied',
      ...crashes(1720),
      ...SINCE_COMMIT,
      because: 'Both accounts are already up to date, but the disks do not record that.',
    },
    {
      id: 'restart-after-clearing',
      ...crashes(1800),
      ...ONLY_STAGE,
      because: 'F cleared the flag after it had applied both entries. They are only left over.',
    },
    {
      id: 'restart-during-recovery',
      ...crashes(1520, 2000),
      ...SINCE_COMMIT,
      because: 'The first recovery had already redone entry 1, but the disks do not record that.',
    },
  ],
}

export const practice: Practice = [ending, endingWithAmounts, onRestart]
