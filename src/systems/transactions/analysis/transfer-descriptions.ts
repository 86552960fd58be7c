/** Descriptions of a transfer's writes and of its audit. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { count } from '../../../analysis/wording/numbers.ts'

/** In write order. */
const ITEMS = ['the debit', 'the credit', 'the log', 'the receipt', 'the index', 'the counter']
const itemName = (item: number): string => ITEMS[item] ?? `number ${item + 1}`
const ENDS = {
  done: '**done**',
  aborted: '**aborted**',
  interrupted: '**interrupted**: its outcome is unknown',
}

export const WORK_SENTENCES = {
  workBegun: ({ who, items }) => `${who} begins a transfer of **${count(items, 'write')}**.`,
  workBefore: ({ who, item, value }) => `${who} has read ${itemName(item)}: ${value}.`,
  workPlanned: ({ who, item, value }) => `${who} will set ${itemName(item)} to **${value}**.`,
  workEnded: ({ who, outcome }) => `${who} sees the transfer as ${ENDS[outcome]}.`,
  numberFound: ({ who, item, value }) => `${who} finds ${itemName(item)} at **${value}**.`,
  numberMissing: ({ who, item }) => `${who} **cannot read ${itemName(item)}** any more.`,
  audited: ({ who, items }) =>
    `${who} **finishes the audit**: ${count(items, 'number')} could be read.`,
  mounted: ({ who, blocks, isRecovery }) =>
    isRecovery
      ? `${who} **finishes recovery** after reading ${count(blocks, 'block')}.`
      : `${who} mounts a clean disk.`,
  intentionsKept: ({ who, transaction, items }) =>
    `${who} has **committed transaction ${transaction}**: its list of ${count(items, 'number')} is on the disk.`,
  intentionsReplayed: ({ who, items }) =>
    `${who} has **replayed its journal** of ${count(items, 'write')}.`,
} satisfies Descriptions
