/** Descriptions of intentions list records. */

import { pageName } from '../../../analysis/disks/page-name.ts'
import type { Described, Descriptions } from '../../../analysis/wording/descriptions.ts'
import { processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

const server = ({ trace, entity }: Described): string => processName(trace, trace.parentOf(entity))
const name = ({ trace, entity }: Described): string => trace.localName(entity)
const page = ({ trace, entity, page, index }: Described<'operated' | 'balanceIs'>): string =>
  pageName(trace, entity, page, index)

function recoveryResult({ outcome, transaction }: Described<'recoveryClose'>): string {
  if (outcome === 'nothing') return 'has found nothing to do'
  return outcome === 'replayed'
    ? `has found the flag of T${transaction} set, and **redone its list**`
    : `has found a list of T${transaction} **without its flag**, and discarded it`
}

export const TRANSACTION_SENTENCES = {
  transactionOpen: (record) =>
    record.isRedo
      ? `${server(record)} **redoes ${name(record)}**: its flag is set.`
      : `${server(record)} **begins ${name(record)}**.`,
  transactionClose: (record) => `${name(record)} ends: **${record.outcome}**.`,
  operated: (record) =>
    `${name(record)} adds ${record.amount} to ${page(record)}; the update is tentative.`,
  intended: (record) => `entry ${record.entry} of ${name(record)}’s list is **stable**.`,
  commitAsked: (record) =>
    `${server(record)} is asked to **commit ${name(record)}**, ${count(record.operations, 'operation')}.`,
  flagBegun: (record) => `${server(record)} begins to **set the flag** of ${name(record)}.`,
  flagSet: (record) => `the flag of ${name(record)} is **stable**: the transaction is committed.`,
  reported: (record) =>
    `${server(record)} tells its client that ${name(record)} is **${record.outcome}**.`,
  carriedOut: (record) => `entry ${record.entry} of ${name(record)}’s list is **applied**.`,
  recoveryOpen: (record) => `${server(record)} begins its **recovery**.`,
  recoveryClose: (record) => `${server(record)} ${recoveryResult(record)}.`,
  balanceIs: (record) => `${page(record)} holds ${record.balance}.`,
} satisfies Descriptions
