/** Zooms the Timeline of a step without a browser, as a pinch does. */
import { createStore } from 'zustand/vanilla'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { drawnTimeline, moveTimeline } from '../../ui/store/pictures/timeline-zoom.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'

const SIZE = { width: 995, height: 440 }
const FACTOR = 1.1
/** In px. */
const TOLERANCE = 2

/** Points at the middle event in view. It must stay, and its neighbours must move away by a tenth. */
export function zoomProblems(runs: readonly PictureRun[], sceneAt = timelineScenes()): string[] {
  const [{ model, cursor }] = runs
  const store = createStore(() => ({ timeRange: null }))
  const draw = () => sceneAt(runs, SIZE, { tab: 'timeline', unfolded: [], ...store.getState() })
  const before = draw()
  const { left, right, range } = before
  const times = before.panels[0].sketch.targets
    .flatMap(({ record }) => (record >= 0 ? model.trace.time(record) : []))
    .filter((time) => range.from <= time && time <= range.to)
  const pointer = before.x(times[times.length >> 1] ?? range.from)
  drawnTimeline.set(store, { ...before, cursor: cursor.time, end: range.to })
  moveTimeline(store, FACTOR, ((1 - FACTOR) * (pointer - left)) / (right - left))
  const after = draw()
  // A range consists of whole ns, and in a step of 100 ns each is several px wide.
  const tolerance = TOLERANCE + (right - left) / (range.to - range.from)
  return [range.from, ...times, range.to].flatMap((time) => {
    const error = after.x(time) - (pointer + FACTOR * (before.x(time) - pointer))
    return Math.abs(error) <= tolerance ? [] : `${time} ns is ${error} px from its place`
  })
}
