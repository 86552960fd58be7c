import {
  breaks,
  differs,
  type Effect,
  falls,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'clock',
    'physical',
    [breaks('clock_condition')],
    'The machines’ clocks differ by more than a message takes, so a message can seem to arrive before it was sent.',
  ),
  whenSet(
    'clock',
    'logical',
    [falls('inversions')],
    'A receiver moves its counter past the message’s timestamp, so the timestamps rise along every path of cause and effect.',
  ),
  whenSet(
    'clock',
    'vector',
    [falls('inversions')],
    'A receiver takes the larger value in each position, so an event’s vector covers those of all the events in its past.',
  ),
  whenSet(
    'receive',
    'ignore',
    [breaks('clock_condition')],
    'The receiver keeps counting by itself, so a receive event can get a timestamp that is no higher than that of its send.',
  ),
  whenSet(
    'receive',
    'reject',
    [breaks('all_received')],
    'A process refuses any message whose timestamp is ahead of its clock. That keeps the timestamps in order, but only by losing messages.',
  ),
  whenSet(
    'receive',
    'advance',
    [falls('inversions')],
    'The receiver moves its clock past the message’s timestamp, so every receive event gets a higher timestamp than its send.',
  ),
  whenChanged(
    'event',
    [
      differs('chosen_timestamp'),
      is('tick', 'on'),
      is('clock', 'logical'),
      is('receive', 'advance'),
    ],
    'The run is the same. An event’s timestamp is the length of the longest chain of events that ends with it.',
  ),
  whenChanged(
    'event',
    [differs('chosen_timestamp'), is('clock', 'physical')],
    'The run is the same. A physical timestamp is only the time of day on the event’s own machine, and says nothing about its causes.',
  ),
  whenChanged(
    'event',
    [
      differs('chosen_timestamp'),
      is('clock', 'vector'),
      is('tick', 'on'),
      is('receive', 'advance'),
    ],
    'The run is the same. Each entry of an event’s vector counts the events of one process that happened before it, and its own process’s entry also counts the event itself.',
  ),
]
