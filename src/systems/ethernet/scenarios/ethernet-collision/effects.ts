import {
  before,
  breaks,
  type Effect,
  falls,
  follows,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

/** The check also fails if a collision is detected late. */
const UNDETECTED = metricIs('silentLosses', '>', 0)

export const effects: readonly Effect[] = [
  whenSet(
    'backoff',
    'off',
    [rises('framesAbandoned'), breaks('quiesces')],
    'Stations that collide wait equally long, so they collide again on every attempt, until they give up.',
  ),
  whenSet(
    'backoff',
    'on',
    [falls('framesAbandoned')],
    'Each station draws its own wait, so one soon starts before the others, and they hear it and defer.',
  ),
  whenRaised(
    'cableMetres',
    [UNDETECTED, breaks('every-collision-seen')],
    'The round trip now takes longer than sending the frame. A station finishes before the other signal reaches it, and never learns of the collision.',
  ),
  whenLowered(
    'cableMetres',
    [repairs('every-collision-seen')],
    'On the shorter cable, the other signal arrives while the station is still sending. It detects the collision and tries again.',
  ),
  whenChanged(
    'cableMetres',
    [
      follows('fragmentBitsMax'),
      metricIs('silentLosses', '=', 0),
      before(metricIs('silentLosses', '=', 0)),
    ],
    'A station detects a collision only when the other signal has crossed the cable. The longer the cable, the more it has sent in vain by then.',
  ),
  whenRaised(
    'frameBytes',
    [falls('silentLosses'), metricIs('silentLosses', '=', 0)],
    'The longer frame outlasts the round trip, so its sender is still listening when the other signal arrives, and detects the collision.',
  ),
  whenLowered(
    'frameBytes',
    [UNDETECTED, breaks('every-collision-seen'), is('padding', 'off')],
    'The shorter frame ends before the other signal arrives, so its sender never learns of the collision.',
  ),
  whenChanged(
    'frameBytes',
    [follows('delayMs'), stays('silentLosses')],
    'A frame occupies the cable in proportion to its length, and the other stations must defer for all of that time.',
  ),
  whenSet(
    'padding',
    'off',
    [UNDETECTED, breaks('every-collision-seen'), atMost('frameBytes', 63)],
    'Without padding, the short frame ends before the other signal arrives, so its sender never learns of the collision.',
  ),
  whenSet(
    'padding',
    'on',
    [repairs('every-collision-seen'), atMost('frameBytes', 63)],
    'Padding makes the frame outlast a round trip, so its sender is still listening when the other signal arrives.',
  ),
  whenChanged(
    'padding',
    [stays('attemptsMax'), atLeast('frameBytes', 64)],
    'Padding fills only frames of fewer than 64 bytes, so these frames are sent as they are.',
  ),
  whenChanged(
    'stations',
    [follows('attemptsMax'), is('backoff', 'on')],
    'The more stations contend, the more often two draw the same slot. Their backoff ranges must double more often before each gets a turn.',
  ),
  whenChanged(
    'stations',
    [follows('framesAbandoned'), is('backoff', 'off')],
    'Without random backoff, the stations retry in step, so every one that joins the collision loses its frame too.',
  ),
]
