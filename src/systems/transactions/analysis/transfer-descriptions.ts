/** Descriptions of a transfer's writes and of its audit. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

/** In write order. */
const ITEMS = ['the debit', 'the credit', 'the log', 'the receipt', 'the index', 'the counter']
const itemName = (item: number): string => ITEMS[item] ?? `number ${item + 1}`
const ENDS = {
  done: '**done**',
  aborted: '**aborted**',
  interrupted: '**interrupted**: its outcome is unknown',
}

export const WORK_SENTENCES = {
  workBegun: ({ trace, entity, items }) =>
    `${processName(trace, entity)} begins a transfer of **${count(items, 'write')}**.`,
  workBefore: ({ trace, entity, item, value }) =>
    `${processName(trace, entity)} has read ${itemName(item)}: ${value}.`,
  workPlanned: ({ trace, entity, item, value }) =>
    `${processName(trace, entity)} will set ${itemName(item)} to **${value}**.`,
  workEnded: ({ trace, entity, outcome }) =>
    `${processName(trace, entity)} sees the transfer as ${ENDS[outcome]}.`,
  numberFound: ({ trace, entity, item, value }) =>
    `${processName(trace, entity)} finds ${itemName(item)} at **${value}**.`,
  numberMissing: ({ trace, entity, item }) =>
    `${processName(trace, entity)} **cannot read ${itemName(item)}** any more.`,
  audited: ({ trace, entity, items }) =>
    `${processName(trace, entity)} **finishes the audit**: ${count(items, 'number')} could be read.`,
  mounted: ({ trace, entity, blocks, isRecovery }) =>
    isRecovery
      ? `${processName(trace, entity)} **finishes recovery** after reading ${count(blocks, 'block')}.`
      : `${processName(trace, entity)} mounts a clean disk.`,
  intentionsKept: ({ trace, entity, transaction, items }) =>
    `${processName(trace, entity)} has **committed transaction ${transaction}**: its list of ${count(items, 'number')} is on the disk.`,
  intentionsReplayed: ({ trace, entity, items }) =>
    `${processName(trace, entity)} has **replayed its journal** of ${count(items, 'write')}.`,
} satisfies Descriptions
