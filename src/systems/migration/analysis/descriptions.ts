/** Describes the records of process migration. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { frameShort, hostName, processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

const MOVES = {
  moved: '**has migrated**',
  stayed: '**stays** at the source',
  lost: '**is discarded**: it may have run at the destination',
}

export const descriptions = {
  migrationBegun: ({ trace, who, destination, pages }) =>
    `${who} starts **migrating its guest** to ${hostName(trace, destination)}: ${count(pages, 'page')}.`,
  roundBegun: ({ who, round, pages }) =>
    round === 0
      ? `${who} copies **the rest**: ${count(pages, 'page')}, while the program is frozen.`
      : `${who} begins **round ${round}**: ${count(pages, 'page')}.`,
  roundEnded: ({ who, round, pages }) =>
    round === 0
      ? `${who} has copied the rest.`
      : `${who} has ended round ${round}: **${count(pages, 'page')}** were dirtied meanwhile.`,
  guestFrozen: ({ who, pages }) =>
    `The program of ${who} is **frozen**, with ${count(pages, 'page')} to be copied.`,
  guestThawed: ({ host, hasMoved }) =>
    `The program **resumes** ${hasMoved ? `on **${host}**` : `on ${host}, where it was`}.`,
  stateTaken: ({ host, bytes, messages }) =>
    `${host} saves the program’s kernel state: ${count(bytes, 'byte')}, with ${count(messages, 'message')}.`,
  migrationEnded: ({ who, outcome }) => `${who} concludes that the program ${MOVES[outcome]}.`,
  rebound: ({ host, logicalHost, binding }) =>
    binding === 'announced'
      ? `${host} is told where logical host ${logicalHost} **is now**.`
      : `${host} has had no answer from logical host ${logicalHost} and **broadcasts the request**.`,
  countHeard: ({ who, sent, count }) =>
    count < 0
      ? `${who} has **no answer** to request ${sent}.`
      : `${who} gets the reply **${count}** to request ${sent}.`,
  moveInDoubt: ({ trace, who, destination, attempts }) =>
    attempts === 0
      ? `${who} has no answer and **cannot know** whether the program runs on ${hostName(trace, destination)}: it asks.`
      : `${who} still **cannot know** whether the program runs on ${hostName(trace, destination)}, and asks again.`,
  memberPutOff: ({ trace, member }) =>
    `${processName(trace, member)} is frozen: its group messages are **deferred**.`,
  movePutOff: ({ trace, machine }) =>
    `On ${hostName(trace, machine)} a data transfer is **deferred**: its process is frozen.`,
  putOffFrozen: ({ trace, entity, machine }) =>
    `${hostName(trace, machine) || 'A machine'} **defers** ${frameShort(trace, entity)}: the receiver is frozen.`,
  migrationRequested: ({ trace, who, allocator }) =>
    `${who} asks ${hostName(trace, allocator)} to **accept a migration**.`,
} satisfies Descriptions
