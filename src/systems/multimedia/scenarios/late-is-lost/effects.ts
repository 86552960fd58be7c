import {
  before,
  differs,
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { atLeast, is, metricIs } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'delivery',
    'reliable',
    [rises('lateBlocksPercent'), metricIs('retransmissions', '>', 0)],
    'The frames behind a lost packet are held back until it has been resent. By then they are too late as well: head-of-line blocking.',
  ),
  whenSet(
    'delivery',
    'real-time',
    [falls('lateBlocksPercent'), before(metricIs('retransmissions', '>', 0))],
    'The viewer gives up on a lost packet, and goes on with the next frame, so no frame waits for a retransmission.',
  ),
  whenChanged(
    'playoutMs',
    [opposes('lateBlocksPercent')],
    'A frame is played only if it is ready within the playout delay. The longer that delay, the more of the slow frames are in time.',
  ),
  whenChanged(
    'playoutMs',
    [
      stays('lateBlocksPercent'),
      is('delivery', 'real-time'),
      atLeast('lossPercent', 1),
      atLeast('playoutMs', 100),
      before(atLeast('playoutMs', 100)),
      is('compilation', 'off'),
      metricIs('lateBlocksPercent', '>', 0),
    ],
    'A lost packet is never resent, so its frame is missed however long the viewer waits.',
  ),
  whenChanged(
    'lossPercent',
    [follows('lateBlocksPercent'), is('delivery', 'real-time')],
    'Nothing is resent, so every lost packet costs the frame to which it belongs.',
  ),
  whenChanged(
    'lossPercent',
    [follows('lateBlocksPercent'), is('delivery', 'reliable')],
    'Each lost packet must be resent, and holds back the frames behind it, so one loss makes several frames late.',
  ),
  whenRaised(
    'compressionRatio',
    [rises('framesSpoiled'), before(is('compressionRatio', 1))],
    'Between key frames, a compressed frame holds only the difference from the one before. A missed frame therefore spoils all that follow, until the next key frame.',
  ),
  whenLowered(
    'compressionRatio',
    [falls('framesSpoiled'), is('compressionRatio', 1)],
    'Every frame is now a whole picture, so the one after a missed frame repairs the screen.',
  ),
  whenChanged(
    'keyframeEvery',
    [follows('framesSpoiled')],
    'A missed frame spoils the differences that follow it until the next key frame, so the interval limits how long the damage lasts. Within that limit, it depends on where the miss falls.',
  ),
  whenChanged(
    'keyframeEvery',
    [stays('framesSpoiled'), is('compressionRatio', 1)],
    'The video is not compressed in this run, so every frame is a whole picture.',
  ),
  whenSet(
    'compilation',
    'on',
    [rises('lateBlocksPercent')],
    'The decoder has no priority, so frames that have arrived in time wait while the compiler uses up its time slice.',
  ),
  whenSet(
    'compilation',
    'off',
    [falls('lateBlocksPercent')],
    'The decoder has the processor to itself, so it decodes each frame on arrival.',
  ),
  whenChanged(
    'compilation',
    [stays('lateBlocksPercent'), is('realTimeClass', 'on')],
    'The decoder has real-time priority, and preempts the compiler whenever a frame arrives.',
  ),
  whenRaised(
    'processors',
    [falls('lateBlocksPercent'), is('compilation', 'on')],
    'The compiler and the decoder each have a processor, so no frame waits for a time slice to end.',
  ),
  whenLowered(
    'processors',
    [rises('lateBlocksPercent'), is('compilation', 'on')],
    'The decoder must share a processor with the compiler, so frames wait while the compiler uses up its time slice.',
  ),
  whenChanged(
    'processors',
    [stays('lateBlocksPercent'), is('compilation', 'off')],
    'No compilation runs, so the decoder already has a processor to itself.',
  ),
  whenChanged(
    'processors',
    [stays('lateBlocksPercent'), is('realTimeClass', 'on')],
    'The decoder preempts the compiler, so it need not wait even on a single processor.',
  ),
  whenSet(
    'realTimeClass',
    'on',
    [falls('lateBlocksPercent')],
    'The decoder preempts the compiler whenever a frame arrives, and the compiler runs in between.',
  ),
  whenSet(
    'realTimeClass',
    'off',
    [rises('lateBlocksPercent')],
    'The decoder must wait until the compiler’s time slice ends, and the frames that are due meanwhile are missed.',
  ),
  whenChanged(
    'network',
    [stays('lateBlocksPercent'), differs('jitterP95Ms')],
    'The bit rate changes how long a frame is on the wire, but that is a small part of the playout delay. A lost packet is lost at any rate.',
  ),
  whenChanged(
    'frames',
    [opposes('lateBlocksPercent'), is('lossPercent', 0), is('compilation', 'off')],
    'The same few frames are late or lost, so the longer the video, the smaller their share.',
  ),
  whenChanged(
    'frames',
    [follows('framesSpoiled'), is('compilation', 'on'), is('realTimeClass', 'off')],
    'The compiler takes the processor again and again, so frames are missed for as long as the video lasts.',
  ),
]
