import { LARGEST, MEAN, recordMetrics } from '../../../metrics/record-metrics.ts'
import type { Metric } from '../../../trace/fold.ts'
import type { RecordOf } from '../../../trace/named-record.ts'
import type { EntityId } from '../../../trace/record.ts'
import { VIDEO_FRAME_NS } from '../records.ts'

const video = recordMetrics('media-player')
const film = recordMetrics('film-server')
const missed = ({ outcome }: RecordOf<'videoDue'>): number => Number(outcome === 'missed')

/** Share of frames that were late or missing at their playout time. */
const lateBlocksPercent = video(
  'lateBlocksPercent',
  'videoDue',
  (record) => 100 * missed(record),
  MEAN,
)
/** The longest run of missed frames. */
const gapMaxMs = video('gapMaxMs', 'videoDue', missed, (misses) =>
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
  'videoDelivered',
  ({ latencyUs }) => latencyUs / 1000,
  (delays) => {
    const [shortest] = delays.sort((x, y) => x - y)
    return shortest === undefined
      ? null
      : (delays[Math.ceil(0.95 * delays.length) - 1] as number) - shortest
  },
)
/** Frames missed, or shown with errors from an earlier loss. */
const framesSpoiled = video('framesSpoiled', 'videoDue', ({ outcome }) =>
  Number(outcome !== 'played'),
)
/** Video packets sent again. */
const retransmissions = video('retransmissions', 'videoResent')
/** Streams that the server accepted. */
const streamsAdmitted = film('streamsAdmitted', 'filmAdmitted')
/** Viewers that starved at least once. */
const streamsGlitched = film(
  'streamsGlitched',
  'filmStarved',
  ({ entity }) => entity,
  (viewers) => new Set(viewers).size,
)
/** Blocks that were late. */
const glitches = film('glitches', 'filmStarved')
/** Memory of the viewers' double buffers that was used. */
const bufferKB = film('bufferKB', 'filmBuffered', ({ block, sizeKB }) =>
  block <= 2 ? sizeKB : null,
)
/** Total time in which the disk arm moved. */
const seekMs: Metric = {
  name: 'seekMs',
  programs: ['film-server'],
  start(context) {
    const since = new Map<EntityId, number>()
    let total = 0
    context.on('change:diskState', ({ entity, before, time }) => {
      if (before === 'seeking') total += time - (since.get(entity) ?? time)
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
