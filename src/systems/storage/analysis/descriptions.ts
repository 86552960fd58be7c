/** Descriptions of stable storage records. */

import { pageName } from '../../../analysis/disks/page-name.ts'
import type { Described, Descriptions } from '../../../analysis/wording/descriptions.ts'
import { entityTitle, processName } from '../../../analysis/wording/names.ts'
import { NONE } from '../../../simulation/trace/record.ts'

const RULES = {
  nothing: '**no repair** is needed',
  firstToSecond: 'the **first** copy overwrites the second',
  secondToFirst: 'the first copy is bad: the **second** overwrites it',
  bothBad: '**neither copy can be read**',
}

const who = ({ trace, entity }: Described): string => processName(trace, trace.parentOf(entity))
const page = ({ trace, entity, index }: Described, number: number): string =>
  pageName(trace, entity, number, index)
/** A span's page is in its opening record. */
const pageOf = (record: Described): string => {
  const open = record.span
  return open === NONE
    ? 'the page'
    : page(record, record.trace.read(open, ['stablePutOpen', 'stableGetOpen']).page)
}

export const descriptions = {
  stablePutOpen: (record) =>
    `${who(record)} starts a **StablePut** of ${page(record, record.page)}.`,
  stablePutClose: (record) =>
    record.outcome === 'done'
      ? `${who(record)} has written ${pageOf(record)}: it is **durable**.`
      : `${who(record)} **could not write** ${pageOf(record)} to either disk.`,
  stableGetOpen: (record) => `${who(record)} starts a StableGet of ${page(record, record.page)}.`,
  stableGetClose: (record) =>
    record.outcome === 'done'
      ? `${who(record)} has read ${pageOf(record)}.`
      : `${who(record)} finds **no good copy** of ${pageOf(record)}.`,
  cleanupOpen: (record) => `${who(record)} **compares the copies** on its two disks.`,
  cleanupRule: (record) => `${page(record, record.page)}: ${RULES[record.rule]}.`,
  cleanupClose: (record) => `${entityTitle(record.trace, record.entity)} is complete.`,
} satisfies Descriptions
