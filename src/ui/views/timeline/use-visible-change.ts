/** While a message crosses the stage, a session's playhead hardly moves, so most frames need not draw the Timeline again. */
import { useRef } from 'react'
import { countBelow } from '../../../base/search.ts'
import type { PictureRun } from '../../drawing/picture/moment.ts'
import { useApp, useAppStore } from '../../store/context.ts'
import { drawnTimeline } from '../../store/pictures/timeline-zoom.ts'

/** In px. */
const LEAST_MOVE = 0.5
/** Among other users there are events in every frame, and the playhead takes about three frames to move this far. */
const LEAST_MOVE_AMONG_USERS = 1.5

const eventsPassed = ({ model, cursor }: PictureRun): number =>
  countBelow(model.events, model.trace.prefix(cursor))

const isNear = (run: PictureRun, old: PictureRun, moved: number): boolean =>
  run.model.setup.otherUsers
    ? moved < LEAST_MOVE_AMONG_USERS
    : moved < LEAST_MOVE && eventsPassed(run) === eventsPassed(old)

/** During a session's playback, returns the last runs until an event happens or the playhead moves visibly. */
export function useVisibleChange(
  runs: readonly PictureRun[],
  isLive: boolean,
): readonly PictureRun[] {
  const drawn = drawnTimeline.get(useAppStore())
  const isPlaying = useApp((s) => s.playing)
  const kept = useRef(runs)
  const looksAlike = (run: PictureRun, old: PictureRun | undefined): boolean =>
    !!drawn &&
    run.model === old?.model &&
    run.step?.show?.topic === old.step?.show?.topic &&
    run.step?.show?.inside === old.step?.show?.inside &&
    isNear(run, old, Math.abs(drawn.x(run.cursor.time) - drawn.x(old.cursor.time)))
  const mayKeep = isLive && isPlaying && runs.length === kept.current.length
  if (!mayKeep || !runs.every((run, i) => looksAlike(run, kept.current[i]))) kept.current = runs
  return kept.current
}
