/** Describes the records of name lookup. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'

const OPENED = {
  failed: '**cannot open** name',
  opened: '**has opened** name',
  hintFailed: '**finds a stale hint** for name',
}

export const descriptions = {
  nameHeld: ({ who, entry, isManager }) =>
    `${who} ${isManager ? '**manages**' : '**releases**'} name ${entry}.`,
  nameAnswered: ({ who, entry, answer }) =>
    `${who} ${answer === 'opened' ? '**opens**' : '**reports that it owns**'} name ${entry}.`,
  nameSought: ({ who, entry, method }) =>
    method === 'multicast'
      ? `${who} **looks up** name ${entry}.`
      : `${who} **requests an open** of name ${entry}.`,
  nameOpened: ({ who, entry, outcome }) => `${who} ${OPENED[outcome]} ${entry}.`,
} satisfies Descriptions
