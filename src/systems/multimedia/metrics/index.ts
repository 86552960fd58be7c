import { LARGEST, MEAN, recordMetrics } from '../../../metrics/record-metrics.ts'
import { CHANGE, DISK_STATES, Field } from '../../../trace/fields.ts'
import type { Emission, FoldContext, Metric } from '../../../trace/fold.ts'
import { Kind } from '../../../trace/kinds.ts'
import type { EntityId } from '../../../trace/record.ts'
import { VIDEO_FRAME_NS } from '../records.ts'

const video = recordMetrics('media-player')
const film = recordMetrics('film-server')
const missed = ({ b }: Emission, context: FoldContext): number =>
  Number(context.stringOf(b) === 'missed')

/** Share of frames that were late or missing at their playout time. */
const lateBlocksPercent = video(
  'lateBlocksPercent',
  Kind.videoDue,
  (at, context) => 100 * missed(at, context),
  MEAN,
)
/** The longest run of missed frames. */
const gapMaxMs = video('gapMaxMs', Kind.videoDue, missed, (misses) =>
  LARGEST(
    misses
      .join('')
      .split('0')
      .map((gap) => (gap.length * VIDEO_FRAME_NS) / 1e6),
  ),
)
/** The 95th percentile of a frame's delivery delay, less the shortest delay. */
const jitterP95Ms = video(
  'jitterP95Ms',
  Kind.videoDelivered,
  ({ b }) => b / 1000,
  (delays) => {
    const [shortest] = delays.sort((x, y) => x - y)
    return shortest === undefined
      ? null
      : (delays[Math.ceil(0.95 * delays.length) - 1] as number) - shortest
  },
)
/** Frames missed, or shown with errors from an earlier loss. */
const framesSpoiled = video('framesSpoiled', Kind.videoDue, ({ b }, context) =>
  Number(context.stringOf(b) !== 'played'),
)
/** Video packets sent again. */
const retransmissions = video('retransmissions', Kind.videoResent)
/** Streams that the server accepted. */
const streamsAdmitted = film('streamsAdmitted', Kind.filmAdmitted)
/** Viewers that starved at least once. */
const streamsGlitched = film(
  'streamsGlitched',
  Kind.filmStarved,
  ({ entity }) => entity,
  (viewers) => new Set(viewers).size,
)
/** Blocks that were late. */
const glitches = film('glitches', Kind.filmStarved)
/** Memory of the viewers' double buffers that was used. */
const bufferKB = film('bufferKB', Kind.filmBuffered, ({ a, b }) => (a <= 2 ? b : null))
/** Total time in which the disk arm moved. */
const seekMs: Metric = {
  name: 'seekMs',
  programs: ['film-server'],
  start(context) {
    const since = new Map<EntityId, number>()
    let total = 0
    context.observe([CHANGE + Field.diskState], ({ entity, a, time }) => {
      if (DISK_STATES[a] === 'seeking') total += time - (since.get(entity) ?? time)
      since.set(entity, time)
    })
    return () => total / 1e6
  },
}

export const metrics: readonly Metric[] = [
  lateBlocksPercent,
  gapMaxMs,
  jitterP95Ms,
  framesSpoiled,
  retransmissions,
  streamsAdmitted,
  streamsGlitched,
  glitches,
  bufferKB,
  seekMs,
]
