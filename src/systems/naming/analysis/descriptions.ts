/** Describes the records of name lookup. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { processName } from '../../../analysis/names.ts'

const OPENED = {
  failed: '**cannot open** name',
  opened: '**has opened** name',
  hintFailed: '**finds a stale hint** for name',
}

export const descriptions = {
  nameHeld: ({ trace, entity, entry, isManager }) =>
    `${processName(trace, entity)} ${isManager ? '**manages**' : '**releases**'} name ${entry}.`,
  nameAnswered: ({ trace, entity, entry, answer }) =>
    `${processName(trace, entity)} ${answer === 'opened' ? '**opens**' : '**reports that it owns**'} name ${entry}.`,
  nameSought: ({ trace, entity, entry, method }) =>
    method === 'multicast'
      ? `${processName(trace, entity)} **looks up** name ${entry}.`
      : `${processName(trace, entity)} **requests an open** of name ${entry}.`,
  nameOpened: ({ trace, entity, entry, outcome }) =>
    `${processName(trace, entity)} ${OPENED[outcome]} ${entry}.`,
} satisfies Descriptions
