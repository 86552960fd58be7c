import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  rises,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'nesting',
    'on',
    [falls('topAborts')],
    'Only the child that has failed is aborted. Its parent keeps the earlier bookings, and tries another hotel.',
  ),
  whenSet(
    'nesting',
    'off',
    [rises('topAborts')],
    'A flat transaction cannot undo just one step, so the problem at the hotel aborts the whole trip, including the seat.',
  ),
  whenChanged(
    'nesting',
    [differs('bookingMs'), is('failure', 'none')],
    'Each subtransaction must be committed to its parent, which takes further messages. That pays off only if something fails.',
  ),
  whenSet(
    'failure',
    'crash',
    [rises('childAborts'), is('end', 'commit')],
    'W gets no reply from hotel B, and aborts only that child. The parent keeps its seat while another child tries hotel C.',
  ),
  whenSet(
    'failure',
    'rejected',
    [rises('childAborts')],
    'W aborts the child that has booked the room, which undoes only that booking. Another child then tries hotel C.',
  ),
  whenSet(
    'failure',
    'rejected',
    [falls('bookingMs'), before(is('failure', 'crash'))],
    'W knows at once that it does not want the room, whereas it notices a crash only after a timeout.',
  ),
  whenSet(
    'failure',
    ['crash', 'rejected'],
    [rises('topAborts'), is('nesting', 'off')],
    'A flat transaction cannot undo just one step, so the problem at the hotel aborts the whole trip, including the seat.',
  ),
  whenSet(
    'failure',
    'none',
    [falls('bookingMs')],
    'The first hotel gives a room, so nothing is aborted or tried again.',
  ),
  whenSet(
    'end',
    'abort',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'free')],
    'A child commits only relative to its parent, so the top level’s abort undoes every booking.',
  ),
  whenSet(
    'end',
    'commit',
    [differs('recoveredState'), metricIs('recoveredState', '=', 'booked')],
    'The top level runs two-phase commit with the servers, and only that makes the bookings permanent.',
  ),
  whenChanged(
    'depth',
    [follows('bookingMs'), is('nesting', 'on')],
    'A deeper tree has more subtransactions. Those that book flights need the same lock, so they run in turn: each gets it only when the one before has committed to its parent.',
  ),
  whenChanged(
    'fanOut',
    [differs('bookingMs')],
    'The top level must collect every server’s vote. Servers that are asked in parallel force their logs at the same time. If they are asked in turn, those writes add up.',
  ),
]
