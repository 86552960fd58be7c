import {
  type Effect,
  falls,
  follows,
  opposes,
  rises,
  stays,
  whenChanged,
  whenSet,
} from '../../../../scenario/document/authoring/effect-parts.ts'
import { is } from '../../../../scenario/document/authoring/shorthand.ts'

export const effects: readonly Effect[] = [
  whenSet(
    'jitter',
    'on',
    [falls('repliesLost')],
    'Each member waits a random time, so the replies are spread out, and A can empty its buffers between them. The delays are random, so a few replies may still arrive together.',
  ),
  whenSet(
    'jitter',
    'off',
    [rises('repliesLost')],
    'All members reply at once, faster than A can empty its buffers. A reply that finds them full is dropped.',
  ),
  whenChanged(
    'replyJitterMs',
    [opposes('repliesLost')],
    'The wider the replies are spread, the more time A has to empty its buffers between them.',
  ),
  whenChanged(
    'replyJitterMs',
    [follows('allRepliesMs')],
    'A member may wait for up to the maximum jitter, so the last reply comes at about that time.',
  ),
  whenChanged(
    'replyJitterMs',
    [stays('repliesLost'), is('jitter', 'off')],
    'Jitter is off in this run, so every member replies at once. Turn it on to use this delay.',
  ),
  whenChanged(
    'members',
    [follows('repliesLost')],
    'A empties its buffers at a fixed rate. The more members reply together, the more replies find the buffers full.',
  ),
  whenChanged(
    'nicBuffers',
    [opposes('repliesLost')],
    'The replies arrive faster than A copies them out. Each buffer holds one more of the burst, which would otherwise be dropped.',
  ),
]
