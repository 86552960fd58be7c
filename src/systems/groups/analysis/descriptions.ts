/** Describes the records of job control and of a search by a group. */

import type { Descriptions } from '../../../analysis/wording/descriptions.ts'
import { entityTitle, processName } from '../../../analysis/wording/names.ts'
import { count } from '../../../analysis/wording/numbers.ts'

const DONE = {
  suspend: 'is **suspended** by its kernel',
  resume: 'is **resumed** by its kernel',
  destroy: 'is **destroyed** by its kernel',
  query: 'is reported alive by its kernel',
}

export const descriptions = {
  controlAsked: ({ trace, entity, target, operation }) =>
    `${processName(trace, entity)} asks to ${operation === 'query' ? operation : `**${operation}**`} ${target < 0 ? 'a process' : entityTitle(trace, target)}.`,
  controlled: ({ trace, target, operation }) => `${processName(trace, target)} ${DONE[operation]}.`,
  groupCallBegun: ({ trace, entity, request }) =>
    `${processName(trace, entity)} starts **${request}**.`,
  groupCallEnded: ({ trace, entity }) => `${processName(trace, entity)} ends the user’s call.`,
  updateApplied: ({ trace, entity, update }) =>
    `${processName(trace, entity)} **applies** update ${update}.`,
  searchBegun: ({ trace, entity, cities }) =>
    `${processName(trace, entity)} looks for the **shortest tour** of ${cities} cities.`,
  expanded: ({ trace, entity, part, nodes }) =>
    `${processName(trace, entity)} completes task ${part + 1}: **${count(nodes, 'node')}**.`,
  boundKnown: ({ trace, entity, length, origin }) =>
    origin === 'found'
      ? `${processName(trace, entity)} **finds a tour of ${length}**.`
      : `${processName(trace, entity)} **receives the bound ${length}** and prunes longer branches.`,
  searchEnded: ({ trace, entity, length }) =>
    `${processName(trace, entity)} reports **${length}** as the length of the shortest tour.`,
  jobEnded: ({ trace, entity, group, answers }) =>
    `${processName(trace, entity)} considers ${entityTitle(trace, group)} **destroyed**: ${count(answers, 'kernel')} answered.`,
} satisfies Descriptions
