/** Record kinds of systems/groups. */
import { ENTITY, type KindTable, NUMBER, oneOf, STRING } from '../../trace/kind-table.ts'

export const records = {
  updateApplied: [1650, 'point', 'message', NUMBER, STRING], // entity replica; a update number; b string: the client and its incarnation
  // parallel search
  searchBegun: [250, 'point', 'message', NUMBER, STRING], // entity process; a cities; b string: the map, x and y of each, a hex digit each
  expanded: [251, 'point', 'message'], // entity process; a part; b nodes expanded
  boundKnown: [252, 'point', 'message', NUMBER, oneOf(['heard', 'found'])], // entity process; a length of a tour; b 1 found it, 0 heard of it
  searchEnded: [253, 'point', 'message', NUMBER, STRING], // entity process; a length; b string: its best tour
  jobEnded: [254, 'point', 'message', ENTITY], // entity process that destroyed a job and considers it terminated; a group; b kernels that answered
} as const satisfies KindTable

export const datagrams = {
  BOUND: 70,
} as const
