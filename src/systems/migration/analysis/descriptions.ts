/** Describes the records of process migration. */

import type { Descriptions } from '../../../analysis/descriptions.ts'
import { frameShort, hostName, processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'

const MOVES = {
  moved: '**has migrated**',
  stayed: '**stays** at the source',
  lost: '**is discarded**: it may have run at the destination',
}

export const descriptions = {
  migrationBegun: ({ trace, entity, destination, pages }) =>
    `${processName(trace, entity)} starts **migrating its guest** to ${hostName(trace, destination)}: ${count(pages, 'page')}.`,
  roundBegun: ({ trace, entity, round, pages }) =>
    round === 0
      ? `${processName(trace, entity)} copies **the rest**: ${count(pages, 'page')}, while the program is frozen.`
      : `${processName(trace, entity)} begins **round ${round}**: ${count(pages, 'page')}.`,
  roundEnded: ({ trace, entity, round, pages }) =>
    round === 0
      ? `${processName(trace, entity)} has copied the rest.`
      : `${processName(trace, entity)} has ended round ${round}: **${count(pages, 'page')}** were dirtied meanwhile.`,
  guestFrozen: ({ trace, entity, pages }) =>
    `The program of ${processName(trace, entity)} is **frozen**, with ${count(pages, 'page')} to be copied.`,
  guestThawed: ({ trace, entity, hasMoved }) =>
    `The program **resumes** ${hasMoved ? `on **${hostName(trace, entity)}**` : `on ${hostName(trace, entity)}, where it was`}.`,
  stateTaken: ({ trace, entity, bytes, messages }) =>
    `${hostName(trace, entity)} saves the program’s kernel state: ${count(bytes, 'byte')}, with ${count(messages, 'message')}.`,
  migrationEnded: ({ trace, entity, outcome }) =>
    `${processName(trace, entity)} concludes that the program ${MOVES[outcome]}.`,
  rebound: ({ trace, entity, logicalHost, binding }) =>
    binding === 'announced'
      ? `${hostName(trace, entity)} is told where logical host ${logicalHost} **is now**.`
      : `${hostName(trace, entity)} has had no answer from logical host ${logicalHost} and **broadcasts the request**.`,
  countHeard: ({ trace, entity, sent, count }) =>
    count < 0
      ? `${processName(trace, entity)} has **no answer** to request ${sent}.`
      : `${processName(trace, entity)} gets the reply **${count}** to request ${sent}.`,
  moveInDoubt: ({ trace, entity, destination, attempts }) =>
    attempts === 0
      ? `${processName(trace, entity)} has no answer and **cannot know** whether the program runs on ${hostName(trace, destination)}: it asks.`
      : `${processName(trace, entity)} still **cannot know** whether the program runs on ${hostName(trace, destination)}, and asks again.`,
  memberPutOff: ({ trace, member }) =>
    `${processName(trace, member)} is frozen: its group messages are **deferred**.`,
  movePutOff: ({ trace, machine }) =>
    `On ${hostName(trace, machine)} a data transfer is **deferred**: its process is frozen.`,
  putOffFrozen: ({ trace, entity, machine }) =>
    `${hostName(trace, machine) || 'A machine'} **defers** ${frameShort(trace, entity)}: the receiver is frozen.`,
  migrationRequested: ({ trace, entity, allocator }) =>
    `${processName(trace, entity)} asks ${hostName(trace, allocator)} to **accept a migration**.`,
} satisfies Descriptions
