import {
  countOf,
  LARGEST,
  MEAN,
  metricsFor,
  summaryOf,
} from '../../../simulation/metrics/reducers.ts'
import type { Measure, Metric } from '../../../simulation/trace/fold.ts'
import type { RecordOf } from '../../../simulation/trace/named-record.ts'
import { programOf } from '../../../simulation/trace/per-instance.ts'
import type { EntityId } from '../../../simulation/trace/record.ts'
import { VIDEO_FRAME_NS } from '../records.ts'

const missed = ({ outcome }: RecordOf<'videoDue'>): number => Number(outcome === 'missed')

/** Has no value unless every display reached its last frame. */
function ofWholeFilm(measure: Measure): Measure {
  return (context) => {
    let remaining: number | null = null
    context.on(['playoutStarted', 'videoDue'], (record) => {
      remaining = (remaining ?? 0) + (record.type === 'videoDue' ? -1 : record.frames)
    })
    const value = measure(context)
    return (endNs) => (remaining === 0 ? value(endNs) : null)
  }
}

/** For each viewer that starved or failed, the blocks that came late or never. */
function lateBlocks(summary: (blocks: Set<number>[]) => number): Measure {
  return (context) => {
    const late = new Map<EntityId, Set<number>>()
    const buffered = new Map<EntityId, number>()
    const add = (viewer: EntityId, block: number) =>
      late.set(viewer, (late.get(viewer) ?? new Set<number>()).add(block))
    context.on('filmStarved', ({ entity, block }) => add(entity, block))
    context.on('filmBuffered', ({ entity, block }) => buffered.set(entity, block))
    context.on('filmClosed', ({ entity, outcome }) => {
      if (outcome !== 'failed') return
      const blocks = Number(programOf(context, entity)?.args.blocks ?? 1)
      for (let block = (buffered.get(entity) ?? 0) + 1; block <= blocks; block++) add(entity, block)
    })
    return () => summary([...late.values()])
  }
}

export const metrics: readonly Metric[] = [
  ...metricsFor(['media-player'], {
    /** Share of frames that were late or missing at their playout time. */
    lateBlocksPercent: ofWholeFilm(summaryOf('videoDue', (record) => 100 * missed(record), MEAN)),

    /** The longest run of missed frames. */
    gapMaxMs: ofWholeFilm(
      summaryOf('videoDue', missed, (misses) =>
        LARGEST(
          misses
            .join('')
            .split('0')
            .map((gap) => (gap.length * VIDEO_FRAME_NS) / 1e6),
        ),
      ),
    ),

    /** The 95th percentile of a frame's delivery delay, less the shortest delay. */
    jitterP95Ms: ofWholeFilm(
      summaryOf(
        'videoDelivered',
        ({ latencyUs }) => latencyUs / 1000,
        (delays) => {
          const [shortest] = delays.sort((x, y) => x - y)
          return shortest === undefined
            ? null
            : (delays[Math.ceil(0.95 * delays.length) - 1] as number) - shortest
        },
      ),
    ),

    /** Frames missed, or shown with errors from an earlier loss. */
    framesSpoiled: ofWholeFilm(
      summaryOf('videoDue', ({ outcome }) => Number(outcome !== 'played')),
    ),

    /** Video packets sent again. */
    retransmissions: countOf('videoResent'),
  }),
  ...metricsFor(['film-server'], {
    /** Streams that the server accepted. */
    streamsAdmitted: countOf('filmAdmitted'),
    /** Viewers that starved at least once, or whose stream failed. */
    streamsGlitched: lateBlocks((viewers) => viewers.length),

    /** Blocks that were late, or never came because their stream failed. */
    glitches: lateBlocks((viewers) => viewers.reduce((sum, { size }) => sum + size, 0)),

    /** Memory of the viewers' double buffers that was used. */
    bufferKB: summaryOf('filmBuffered', ({ block, sizeKB }) => (block <= 2 ? sizeKB : null)),

    /** Total time in which the disk arm moved. */
    seekMs(context) {
      const since = new Map<EntityId, number>()
      let total = 0
      context.on('change:diskState', ({ entity, before, time }) => {
        if (before === 'seeking') total += time - (since.get(entity) ?? time)
        since.set(entity, time)
      })
      return () => total / 1e6
    },
  }),
]
