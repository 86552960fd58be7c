import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenChanged(
    'processors',
    [follows('throughputPerSecond')],
    'Stages that share a processor take turns, so their times add up. Only those on different processors work at once.',
  ),
  whenChanged(
    'processors',
    [stays('throughputPerSecond'), atLeast('processors', 2), before(atLeast('processors', 2))],
    'The busiest processor sets the pace, and it has about as much work for each record as before.',
  ),
  whenChanged(
    'readMs',
    [opposes('throughputPerSecond'), is('processors', 4)],
    'Every record passes through the read stage. When that is the slowest stage, the others wait for it, and it sets the pace of the whole pipeline.',
  ),
  whenChanged(
    'readMs',
    [
      stays('throughputPerSecond'),
      is('processors', 4),
      atLeast('formatMs', 30),
      atMost('readMs', 25),
      before(atMost('readMs', 25)),
    ],
    'Read is not the slowest stage, so its speed only changes how long it is blocked by a full buffer.',
  ),
  whenChanged(
    'formatMs',
    [opposes('throughputPerSecond'), is('processors', 4)],
    'Every record passes through the format stage. When that is the slowest stage, the others wait for it, and it sets the pace of the whole pipeline.',
  ),
  whenChanged(
    'checkMs',
    [opposes('throughputPerSecond'), is('processors', 4)],
    'Every record passes through the check stage. When that is the slowest stage, the others wait for it, and it sets the pace of the whole pipeline.',
  ),
  whenChanged(
    'checkMs',
    [
      stays('throughputPerSecond'),
      is('processors', 4),
      atLeast('formatMs', 30),
      atMost('checkMs', 25),
      before(atMost('checkMs', 25)),
    ],
    'Check is not the slowest stage, so its speed only changes how long it waits for the next record.',
  ),
  whenChanged(
    'printMs',
    [opposes('throughputPerSecond'), is('processors', 4)],
    'Every record passes through the print stage. When that is the slowest stage, the buffers before it fill, and it sets the pace of the whole pipeline.',
  ),
  whenChanged(
    'printMs',
    [
      stays('throughputPerSecond'),
      is('processors', 4),
      atLeast('formatMs', 30),
      atMost('printMs', 25),
      before(atMost('printMs', 25)),
    ],
    'Print is not the slowest stage, so its speed only changes how long it waits for the next record.',
  ),
  whenChanged(
    'bufferRecords',
    [follows('bufferPeak'), stays('throughputPerSecond')],
    'A larger buffer lets a fast stage run further ahead, but its records only wait there. The slowest stage still sets the pace.',
  ),
  whenChanged(
    'records',
    [follows('makespanMs'), is('processors', 4)],
    'Once the pipeline is full, each further record adds the time of the slowest stage. Filling and draining it are paid for only once.',
  ),
  whenSet(
    'happens',
    'check-restarts',
    [breaks('stream-whole')],
    'The check stage had acknowledged the records that it lost, so the format stage does not resend them. Only a comparison from end to end could reveal the gap.',
  ),
  whenSet(
    'happens',
    'print-goes',
    [rises('recordsLost')],
    'Nothing takes records from the end of the pipeline any more, so those that are on their way are never printed.',
  ),
  whenSet(
    'happens',
    ['format-unheard', 'cable-cut'],
    [rises('recordsLost')],
    'The format stage gets no acknowledgement and gives up, which breaks the stream. The records that have not yet passed that point are never printed.',
  ),
  whenSet(
    'happens',
    'nothing',
    [falls('recordsLost')],
    'No stage fails, so every record is handed on until it is printed.',
  ),
]
