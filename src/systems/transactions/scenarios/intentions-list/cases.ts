import {
  begins,
  crashOf,
  decides,
  erasureOf,
  every,
  isolationOf,
  lossOf,
  neverDecides,
  receives,
  restartOf,
  sends,
  writes,
} from '../../../../scenario/document/authoring/case-parts.ts'
import { lostReply, lostRequest } from '../../../../scenario/document/authoring/shared-cases.ts'
import type { CaseCondition, WhatIf } from '../../../../scenario/document/schema/case-schema.ts'

const transfer = (result: string): CaseCondition => every('Client: transfer', { result })
const FAILS = every('Client: transfer', { state: 'failed' })
const DONE = every('Client: transfer', { state: 'done' })
const UNCONFIRMED = transfer('committed, but not confirmed')
const RECOVERED = transfer('completed by recovery')
const REDOES = decides('F redoes the whole intentions list*')
const NEVER_COMMITS = { never: { kind: 'flagSet' } }
const REDONE = { kind: 'recoveryClose', where: { outcome: 'replayed' }, nth: -1 }
/** Every stable write goes to disk 1 first. The flag is the third, after the two entries. */
const FLAG_SET = writes('disk1', 3)
const FLAG_COPIED = writes('disk2', 3)
const FLAG_CLEARED = writes('disk1', -1)

export const whatIf: WhatIf = {
  rounds: [{}, { run: 'no-crash' }],
  cases: [
    {
      id: 'client-before-commit',
      situation: 'The client, before it sends COMMIT',
      label: 'no money moves',
      effect: 'fails',
      title: 'No money moves',
      text: 'Updates go only to the **intentions list**, which counts for nothing until the flag is set. COMMIT never comes, so F touches no account, and has nothing to undo.',
      domains: [erasureOf('Client', { before: sends('COMMIT') })],
      when: [NEVER_COMMITS],
    },
    {
      id: 'client-after-commit',
      situation: 'The client, while it waits for COMMITTED',
      label: 'commits',
      effect: 'succeeds',
      title: 'F commits without the client',
      text: 'COMMIT has left the client, and F has the whole list. F sets the flag and applies the list, so the money moves, although the client never learns that.',
      domains: [erasureOf('Client', { after: sends('COMMIT'), before: receives('COMMITTED') })],
      when: [UNCONFIRMED],
      until: { kind: 'transactionClose' },
    },
    {
      id: 'client-told',
      situation: 'The client, after COMMITTED',
      label: 'commits',
      effect: 'succeeds',
      title: 'F finishes the transfer without the client',
      text: 'F replies COMMITTED only after it has set the flag. From then on the list on its disks is all that F needs to update the accounts.',
      domains: [erasureOf('Client', { after: receives('COMMITTED') })],
      when: [DONE],
      until: { kind: 'transactionClose' },
    },
    {
      id: 'nothing-to-lose',
      situation: 'F, before the transaction has begun',
      label: 'commits',
      effect: 'succeeds',
      title: 'The transfer commits',
      text: 'The client has sent no update yet, so the restart erases nothing that it relies on. F finds the flag clear, and then serves the transaction as usual.',
      domains: [restartOf('F', { before: sends('OK') })],
      when: [DONE, decides('F has nothing to redo*')],
    },
    {
      id: 'before-flag',
      situation: 'F, before the flag is on a disk',
      label: 'no money moves',
      effect: 'fails',
      title: 'No money moves',
      text: 'Setting the flag is the **commit point**. Until then F touches no account, and recovery ignores whatever the list holds. Both accounts keep their old balances.',
      domains: [erasureOf('F', { before: FLAG_SET })],
      when: [FAILS, NEVER_COMMITS],
    },
    {
      id: 'awaits-recovery',
      situation: 'F, while the flag is set',
      label: 'waits for redo',
      effect: 'harms',
      title: 'The transfer is committed, and waits for recovery',
      text: 'The list and the flag are in stable storage, so the outcome is settled. Nobody can read the accounts while F is down, and F will **redo** the list before it serves anyone again.',
      domains: [crashOf('F', { after: FLAG_SET, before: FLAG_CLEARED })],
      when: [every('Client: transfer', { state: 'waiting' })],
      highlight: ['F: Flag'],
    },
    {
      id: 'flag-on-one-disk',
      situation: 'F, when only disk 1 has the flag',
      label: 'redone',
      effect: 'succeeds',
      title: 'One copy of the flag commits the transfer',
      text: 'The flag is in **stable storage**, whose recovery completes a write that has reached disk 1. F therefore finds the flag set and applies the list, although it had not yet replied COMMITTED.',
      domains: [erasureOf('F', { after: FLAG_SET, before: FLAG_COPIED })],
      when: [RECOVERED, REDOES],
      until: REDONE,
    },
    {
      id: 'redone',
      situation: 'F, after the commit, while it applies the list',
      label: 'redone',
      effect: 'succeeds',
      title: 'Recovery finishes the transfer',
      text: 'F finds the flag set. It cannot tell how far it had got, so it **redoes** the list from the first entry. Writing a balance that is already there does no harm.',
      domains: [erasureOf('F', { after: FLAG_COPIED, before: begins('restart') })],
      when: [RECOVERED, REDOES],
      highlight: ['redo *'],
      until: REDONE,
    },
    {
      id: 'redone-again',
      situation: 'F, during recovery',
      label: 'redone again',
      effect: 'succeeds',
      title: 'Recovery starts again',
      text: 'F clears the flag only after the last entry, so the next recovery redoes the whole list. The entries hold new balances, not amounts to add, so redo is **idempotent**.',
      domains: [restartOf('F', { after: begins('restart'), before: FLAG_CLEARED })],
      when: [RECOVERED, REDOES],
      highlight: ['redo *'],
      until: REDONE,
    },
    {
      id: 'flag-cleared',
      situation: 'F, once the flag is cleared on disk 1',
      label: 'already applied',
      effect: 'succeeds',
      title: 'Nothing is left to redo',
      text: 'F clears the flag only when both accounts have their new balances in stable storage. The crash cannot take those back, so the list is no longer needed.',
      domains: [erasureOf('F', { after: FLAG_CLEARED })],
      when: [DONE, neverDecides('F redoes the whole intentions list*')],
    },
    {
      id: 'commit-cut-off',
      situation: 'The client or F, before COMMIT gets through',
      label: 'no money moves',
      effect: 'fails',
      title: 'No money moves',
      text: 'The client gets no reply, and gives up. Without COMMIT, F never sets the flag, so nothing in its **intentions list** counts, and the accounts are not touched.',
      domains: [
        isolationOf('Client', { before: sends('COMMIT') }),
        isolationOf('F', { before: receives('COMMIT') }),
      ],
      when: [FAILS, NEVER_COMMITS],
    },
    {
      id: 'reply-cut-off',
      situation: 'The client or F, between COMMIT and COMMITTED',
      label: 'commits',
      effect: 'succeeds',
      title: 'The money moves, but the client is not told',
      text: 'The flag decides, not the reply. F sets it and applies the list. The client hears nothing, so it cannot tell this from a COMMIT that never arrived.',
      domains: [
        isolationOf('Client', { after: sends('COMMIT'), before: receives('COMMITTED') }),
        isolationOf('F', { after: receives('COMMIT'), before: sends('COMMITTED') }),
      ],
      when: [UNCONFIRMED, decides('Client cannot tell the outcome*')],
    },
    {
      id: 'cut-off-later',
      situation: 'The client or F, after COMMITTED',
      label: 'commits',
      effect: 'succeeds',
      title: 'F finishes the transfer without the network',
      text: 'The list and the flag are on F’s own disks, so F needs no message to update the accounts. The partition only keeps the client from reading the new balances.',
      domains: [
        isolationOf('Client', { after: receives('COMMITTED') }),
        isolationOf('F', { after: sends('COMMITTED') }),
      ],
      when: [DONE, every('Client: read of the balances', { state: 'failed' })],
    },
    lostRequest(lossOf(['BEGIN', 'A −5', 'B +5', 'COMMIT'])),
    lostReply(lossOf(['OK', 'COMMITTED'])),
  ],
}
