/** Descriptions of stable storage records. */

import { pageName } from '../../../analysis/disks/page-name.ts'
import { processName, thingName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions, Told } from '../../../analysis/told.ts'
import { NONE } from '../../../trace/record.ts'
import { CleanupRule, StableResult } from '../records.ts'

const RULES: Readonly<Record<number, string>> = {
  [CleanupRule.nothing]: '**no repair** is needed',
  [CleanupRule.firstToSecond]: 'the **first** copy overwrites the second',
  [CleanupRule.secondToFirst]: 'the first copy is bad: the **second** overwrites it',
  [CleanupRule.bothBad]: '**neither copy can be read**',
}

const who = ({ trace, entity }: Told): string => processName(trace, trace.parentOf(entity))
const page = ({ trace, entity, a, index }: Told): string => pageName(trace, entity, a, index)
/** A span's page is in its opening record. */
const pageOf = (told: Told): string => {
  const open = told.trace.span(told.index)
  return open === NONE ? 'the page' : page({ ...told, a: told.trace.a(open) })
}

export const descriptions = {
  stablePutOpen: (told) => `${who(told)} starts a **StablePut** of ${page(told)}.`,
  stablePutClose: (told) =>
    told.a === StableResult.done
      ? `${who(told)} has written ${pageOf(told)}: it is **durable**.`
      : `${who(told)} **could not write** ${pageOf(told)} to either disk.`,
  stableGetOpen: (told) => `${who(told)} starts a StableGet of ${page(told)}.`,
  stableGetClose: (told) =>
    told.a === StableResult.done
      ? `${who(told)} has read ${pageOf(told)}.`
      : `${who(told)} finds **no good copy** of ${pageOf(told)}.`,
  cleanupOpen: (told) => `${who(told)} **compares the copies** of ${count(told.a, 'page')}.`,
  cleanupRule: (told) => `${page(told)}: ${RULES[told.b] ?? 'nothing is done'}.`,
  cleanupClose: (told) => `${thingName(told.trace, told.entity)} is complete.`,
} satisfies Descriptions
