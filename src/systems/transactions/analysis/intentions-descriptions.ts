/** Descriptions of intentions list records. */

import { pageName } from '../../../analysis/disks/page-name.ts'
import { processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions, Told } from '../../../analysis/told.ts'
import { RecoveryFound, TransactionEnd } from '../records.ts'

const server = ({ trace, entity }: Told): string => processName(trace, trace.parentOf(entity))
const name = ({ trace, entity }: Told): string => trace.localName(entity)
const ended = (end: number): string => (end === TransactionEnd.committed ? 'committed' : 'aborted')
const page = ({ trace, entity, a, index }: Told): string => pageName(trace, entity, a, index)

const FOUND: Readonly<Record<number, (b: number) => string>> = {
  [RecoveryFound.nothing]: () => 'has found nothing to do',
  [RecoveryFound.replayed]: (b) => `has found the flag of T${b} set, and **redone its list**`,
  [RecoveryFound.discarded]: (b) =>
    `has found a list of T${b} **without its flag**, and discarded it`,
}

export const TRANSACTION_SENTENCES = {
  transactionOpen: (told) =>
    told.b === 1
      ? `${server(told)} **redoes ${name(told)}**: its flag is set.`
      : `${server(told)} **begins ${name(told)}**.`,
  transactionClose: (told) => `${name(told)} ends: **${ended(told.a)}**.`,
  operated: (told) => `${name(told)} adds ${told.b} to ${page(told)}; the update is tentative.`,
  intended: (told) => `entry ${told.a} of ${name(told)}’s list is **stable**.`,
  commitAsked: (told) =>
    `${server(told)} is asked to **commit ${name(told)}**, ${count(told.a, 'operation')}.`,
  flagBegun: (told) => `${server(told)} begins to **set the flag** of ${name(told)}.`,
  flagSet: (told) => `the flag of ${name(told)} is **stable**: the transaction is committed.`,
  reported: (told) =>
    `${server(told)} tells its client that ${name(told)} is **${ended(told.a)}**.`,
  carriedOut: (told) => `entry ${told.a} of ${name(told)}’s list is **applied**.`,
  recoveryOpen: (told) => `${server(told)} begins its **recovery**.`,
  recoveryClose: (told) => `${server(told)} ${FOUND[told.a]?.(told.b) ?? 'is ready'}.`,
  balanceIs: (told) => `${page(told)} holds ${told.b}.`,
} satisfies Descriptions
