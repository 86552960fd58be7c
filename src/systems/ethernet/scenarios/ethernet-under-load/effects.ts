import {
  type Effect,
  falls,
  follows,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, atMost } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenRaised(
    'stations',
    [falls('goodputMbps')],
    'More stations collide more often before one starts alone, so contention takes a larger share of the cable’s time.',
  ),
  whenLowered(
    'stations',
    [falls('goodputMbps'), falls('wireBusyPercent')],
    'So few stations cannot keep the cable busy: it is idle while they prepare their next frames.',
  ),
  whenChanged(
    'stations',
    [follows('delayMs')],
    'The stations share one cable, so the more of them there are, the longer each frame waits for its turn.',
  ),
  whenChanged(
    'frameBytes',
    [follows('goodputMbps')],
    'Every frame pays for a header, a preamble, a gap and the contention before it. The longer the frame, the more data shares that cost.',
  ),
  whenChanged(
    'frameBytes',
    [follows('delayMs')],
    'A frame holds the cable in proportion to its length, and all other frames wait meanwhile.',
  ),
  whenRaised(
    'turnaroundMicros',
    [falls('goodputMbps'), falls('wireBusyPercent')],
    'Each station pauses longer between its frames, and the cable is idle whenever no other station is ready to send.',
  ),
  whenLowered(
    'turnaroundMicros',
    [rises('luckiestToUnluckiestRatio'), atMost('stations', 4)],
    'A station that has just sent is ready again sooner, with its backoff range reset. It tends to win again, and so captures the cable.',
  ),
  whenRaised(
    'turnaroundMicros',
    [falls('luckiestToUnluckiestRatio'), atMost('stations', 4)],
    'The longer pause after each frame lets other stations start, so one station captures the cable less easily.',
  ),
  whenChanged(
    'turnaroundMicros',
    [stays('goodputMbps'), atLeast('stations', 20)],
    'With so many stations, another one is ready to send whenever one pauses, so the cable stays busy. Which of them sends most is a matter of chance.',
  ),
  whenChanged(
    'runMs',
    [follows('framesAbandoned')],
    'A station that keeps losing drops its frame after 16 attempts. That takes many long backoffs, so the longer the run, the more frames are dropped.',
  ),
]
