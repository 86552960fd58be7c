/** Plays a sandbox with its own buttons, and draws it as a window of 1280×720 does. */
import { stageOf } from '../../analysis/lesson/subject.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Panel, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { shareOf } from '../../ui/drawing/picture/stage/room.ts'
import { press, pressesHere } from '../../ui/experimenting/sandbox/pressing.ts'
import type { AppState } from '../../ui/store/app-state.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { clockOf } from '../../ui/store/playback/sandbox-clock.ts'
import { sandboxScene } from '../../ui/views/timeline/sandbox/scene.ts'
import { timelineScale } from '../../ui/views/timeline/scene.ts'
import { pageAfter } from '../sandbox/sandbox-column.ts'
import { pausedSandbox } from './sandbox-tests.ts'

const BOX = { width: 920, height: 590 }
const PICTURE = sizeBeforeZoom(BOX, scaleFor(BOX))
/** The seconds of watching after a press at which a frame is drawn. A message takes about one, so they find it at different places. */
const SECONDS = [0.15, 0.55, 0.9, 1.3, 2.7, 4.45, 7.8]

export interface Frame {
  /** The actions and the instant, as a link has them. */
  readonly name: string
  /** The stage, the Diagram or other figures, and last the Timeline. */
  readonly panels: readonly Panel[]
}

function timelineOf(runs: readonly PictureRun[]): readonly Panel[] {
  const stage = stageOf(runs[0].model, runs[0].step.show) ?? {}
  const side = stage.history === 'right' ? 'width' : 'height'
  const box = { ...BOX, [side]: BOX[side] * (1 - shareOf(stage)) }
  const size = sizeBeforeZoom(box, timelineScale(runs, box))
  return sandboxScene(runs, size, { timeRange: null, unfolded: [] }).panels
}

export function frameAt(state: AppState, time: number): Frame {
  const runs = pictureRuns({ ...state, cursor: { time, ordinal: -1 } })
  return {
    name: `${state.inputs.interventions.map(formatIntervention).join(', ')} at ${time} ns`,
    panels: [...sceneOf(runs, undefined, PICTURE), ...timelineOf(runs)],
  }
}

/** The instant that is on screen after watching for some seconds. */
export function watchedUntil(state: AppState, fromNs: number, seconds: number): number {
  const { timeAt, secondsAt, stopNs } = clockOf(state)
  return Math.min(stopNs, Math.floor(timeAt(secondsAt(fromNs) + seconds)))
}

/** The frames after a press, after a press with a machine cut off, and after one with that machine crashed. */
export async function playedFrames(id: string): Promise<Frame[]> {
  const { store, state, act, follow } = await pausedSandbox(id)
  const frames: Frame[] = []
  async function watch(button: number): Promise<void> {
    const fromNs = state().cursor.time
    await follow(() => press(store, button % pressesHere(state()).length))
    const times = SECONDS.map((seconds) => watchedUntil(state(), fromNs, seconds))
    for (const time of new Set([...times, state().cursor.time])) frames.push(frameAt(state(), time))
  }
  await watch(0)
  const { trace, traffic, cards } = clockOf(state()).model
  const [call] = state().inputs.interventions
  const request = traffic.all.find(({ at }) => trace.time(at) >= call.time)
  // The receiver of the first request is a machine that the operations need.
  const target = trace.nameOf((request?.arrivals[0]?.to ?? cards[0]).host)
  const pressed = state().inputs.interventions.length
  for (const [button, action] of ['isolate', 'crash'].entries()) {
    while (state().inputs.interventions.length > pressed) await act((s) => s.undo())
    await act((s) => s.intervene({ time: s.cursor.time, action, target }))
    await watch(button)
  }
  return frames
}

/** The texts of the stage and of the Diagram where written steps come to rest. */
export async function textsAfter(...session: Parameters<typeof pageAfter>): Promise<string[][]> {
  const state = (await pageAfter(...session)).state()
  return frameAt(state, state.cursor.time).panels.map(({ sketch }) =>
    sketch.shapes.flatMap(({ text }) => text ?? []),
  )
}
