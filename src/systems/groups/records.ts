/** Record kinds of systems/groups. */
import { entity, number, oneOf, point, text } from '../../simulation/trace/declaration.ts'

export const records = {
  updateApplied: point(1650, 'message', 'replica', {
    update: number('its number'),
    client: text('with its incarnation'),
  }),
  groupCallBegun: point(1651, 'message', 'process', {
    member: entity('the process that it concerns'),
    request: text('as the user wrote it'),
  }),
  groupCallEnded: point(1652, 'message', 'process', {}),
  // Parallel search
  searchBegun: point(250, 'message', 'process', {
    cities: number(),
    map: text('x and y of each city, one hexadecimal digit each'),
  }),
  expanded: point(251, 'message', 'process', { part: number(), nodes: number('number expanded') }),
  boundKnown: point(252, 'message', 'process', {
    length: number('of a tour'),
    origin: oneOf(['heard', 'found']),
  }),
  searchEnded: point(253, 'message', 'process', { length: number(), tour: text('its best') }),
  jobEnded: point(254, 'message', 'process that destroyed a job and considers it terminated', {
    group: entity(),
    answers: number('kernels that answered'),
  }),
}

export const datagrams = {
  BOUND: 70,
} as const
