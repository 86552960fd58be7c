/** Describes the records of job control and of a search by a group. */

import { entityTitle, processName } from '../../../analysis/names.ts'
import { count } from '../../../analysis/numbers.ts'
import type { Descriptions } from '../../../analysis/told.ts'

const ASKED: readonly string[] = ['', '**suspend**', '**resume**', '**destroy**', 'query']
const DONE: readonly string[] = [
  '',
  'is **suspended** by its kernel',
  'is **resumed** by its kernel',
  'is **destroyed** by its kernel',
  'is reported alive by its kernel',
]

export const descriptions = {
  controlAsked: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} asks to ${ASKED[b] ?? 'stop'} ${a < 0 ? 'a process' : entityTitle(trace, a)}.`,
  controlled: ({ trace, a, b }) => `${processName(trace, a)} ${DONE[b] ?? 'is stopped'}.`,
  updateApplied: ({ trace, entity, a }) => `${processName(trace, entity)} **applies** update ${a}.`,
  searchBegun: ({ trace, entity, a }) =>
    `${processName(trace, entity)} looks for the **shortest tour** of ${a} cities.`,
  expanded: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} completes task ${a + 1}: **${count(b, 'node')}**.`,
  boundKnown: ({ trace, entity, a, b }) =>
    b === 1
      ? `${processName(trace, entity)} **finds a tour of ${a}**.`
      : `${processName(trace, entity)} **receives the bound ${a}** and prunes longer branches.`,
  searchEnded: ({ trace, entity, a }) =>
    `${processName(trace, entity)} reports **${a}** as the length of the shortest tour.`,
  jobEnded: ({ trace, entity, a, b }) =>
    `${processName(trace, entity)} considers ${entityTitle(trace, a)} **destroyed**: ${count(b, 'kernel')} answered.`,
} satisfies Descriptions
