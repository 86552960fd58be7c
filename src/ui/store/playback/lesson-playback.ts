/** Moves the cursor: to a step or an answer by the schedule of its motion, and otherwise event by event. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../../analysis/cursors.ts'
import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import type { Keyframe } from '../../../analysis/lesson/motion.ts'
import { sessionPaceOf } from '../../../analysis/sandbox/session-pace.ts'
import { countWhile } from '../../../base/search.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import type { Approach, AppState, EventScale, Store } from '../app-state.ts'
import { experimentStep } from '../changes/experiment.ts'
import { hasTyped, isChangedHere } from '../changes/faults.ts'
import { go, updateMode } from '../modes/go.ts'
import { answerHere, experimentHere, isClocked, STORY } from '../modes/mode.ts'
import { drawnTimeline } from '../pictures/timeline-zoom.ts'
import { endOnScreen, scaleOf } from '../runs/on-screen.ts'
import { nextQuestionCursor, syncQuestion } from '../story/questions.ts'
import { storyOf } from '../story/steps.ts'
import { motionOf, passagesHere, secondsToRead } from '../story/voice.ts'
import { demonstrationMotion } from './demonstration-motion.ts'
import { paceToScale } from './timeline-pace.ts'

export const RATES: readonly number[] = [0.25, 0.5, 1, 2, 4, 16]
const EVENTS_PER_SECOND = 2.5
/** An approach by events speeds up so that it takes no longer than this. */
const LONGEST_APPROACH_S = 6
const READING_SECONDS = { least: 2, most: 15 }

export const readingSeconds = ({ title, text }: { title: string; text: string }): number =>
  Math.min(READING_SECONDS.most, secondsToRead(`${title} ${text}`))

export const endOf = (state: AppState): Cursor => ({ time: endOnScreen(state), ordinal: -1 })

/** A step opens its tab once, so that the user can choose another while it plays. */
function turnedTo(state: AppState, storyStep: number | null): Partial<AppState> {
  if (storyStep === null) return {}
  const tab = state.approach?.storyStep === storyStep ? undefined : storyOf(state)[storyStep]?.tab
  return { pinned: storyStep, ...(tab && { tab }) }
}

/** The takeaway is about one instant, so any move of the cursor returns to the steps. */
export function leaveTakeaway(store: StoreApi<Store>): void {
  if (store.getState().mode.kind === 'takeaway') go(store, { mode: STORY })
}

/** A user who moves the cursor wants to look at that instant, so a sandbox's clock stops. */
function pauseSandbox(store: StoreApi<Store>, at: Cursor): void {
  const { mode, cursor } = store.getState()
  if (!isClocked(mode)) return
  const seenNs = Math.max(mode.seenNs, cursor.time)
  // The cursor moves in the same change, because a shell's pause would end at once at its prompt.
  updateMode(store, () => ({ ...mode, isPaused: true, seenNs }), { cursor: at, playing: false })
}

export function jump(
  store: StoreApi<Store>,
  cursor: Cursor,
  storyStep: number | null = null,
): void {
  leaveTakeaway(store)
  pauseSandbox(store, cursor)
  const state = store.getState()
  store.setState({
    cursor,
    inside: null,
    exits: [],
    layer: storyOf(state)[storyStep ?? -1]?.layer ?? state.layer,
    approach: null,
    playing: false,
    openQuestion: null,
    ...turnedTo(state, storyStep),
    // The page speaks for itself, and the last move's sentence may be needed again.
    ...(storyStep !== null && { announcement: '' }),
  })
  syncQuestion(store)
}

export const prefersNoAnimation = (): boolean =>
  globalThis.matchMedia?.('(prefers-reduced-motion: reduce)').matches ?? false

/** Plays up to `to`. Unless playback goes on with `next`, it jumps if the user prefers reduced motion. */
export function playTo(
  store: StoreApi<Store>,
  to: Cursor,
  storyStep: number | null = null,
  start = store.getState().cursor,
  next?: Approach['next'],
): void {
  const from = compareCursors(start, to) < 0 ? start : to
  if (!next && (prefersNoAnimation() || from === to)) return jump(store, to, storyStep)
  leaveTakeaway(store)
  store.setState({
    cursor: from,
    approach: { from, to, storyStep, ...(next && { next }) },
    ...turnedTo(store.getState(), storyStep),
    playing: true,
    openQuestion: null,
  })
}

export function finishApproach(store: StoreApi<Store>): void {
  const { approach } = store.getState()
  if (approach) jump(store, approach.to, approach.storyStep)
}

/** A cursor cannot express progress between two events of one instant, so that is kept beside it. */
const exactPositions = new WeakMap<Cursor, number>()
/** How long each approach has played. It is kept outside the state, because each change of that is rendered. */
const playedSeconds = new WeakMap<Approach, number>()
const schedules = new WeakMap<Approach, readonly Keyframe[] | null>()

/** Commands keep the pace of their sandbox in a scene, an explanation or a challenge, and in an experiment on the tour. */
export function hasSessionPace(state: AppState): boolean {
  const model = lessonModelOf(state.run)
  return hasTyped(state) || (!!experimentHere(state) && !!model && chartKindOf(model) === 'summary')
}

function sessionKeyframes(state: AppState, { from, to }: Approach): Keyframe[] | null {
  const model = hasSessionPace(state) ? lessonModelOf(state.run) : null
  if (!model) return null
  const { changesNs, secondsAt } = sessionPaceOf(model)
  const between = changesNs.filter((time) => from.time < time && time < to.time)
  // The pace leaves time for every message, which would be spent on machines that an author's picture leaves out.
  const omitsMachines = !hasTyped(state) && experimentStep(state)?.picture.show?.machines
  const seconds = secondsAt(to.time) - secondsAt(from.time)
  const share = omitsMachines ? Math.min(1, LONGEST_APPROACH_S / seconds) : 1
  return [from, ...between.map((time) => ({ time, ordinal: -1 })), to].map((cursor) => ({
    second: share * (secondsAt(cursor.time) - secondsAt(from.time)),
    cursor,
  }))
}

function scheduleOf(
  state: AppState,
  scale: EventScale,
  approach: Approach,
): readonly Keyframe[] | null {
  if (!schedules.has(approach)) {
    const motion = motionOf(state, approach) ?? demonstrationMotion(state, approach)
    schedules.set(approach, motion ? scale.keyframes(motion) : sessionKeyframes(state, approach))
  }
  return schedules.get(approach) ?? null
}

/** Null once the motion has ended. */
function cursorAtSecond(keyframes: readonly Keyframe[], second: number): Cursor | null {
  const passed = countWhile(keyframes, (each) => each.second <= second)
  const [last, next] = [keyframes[passed - 1] as Keyframe, keyframes[passed]]
  if (!next) return null
  const share = (second - last.second) / (next.second - last.second)
  const elapsed = Math.floor(share * (next.cursor.time - last.cursor.time))
  return elapsed > 0 ? { time: last.cursor.time + elapsed, ordinal: -1 } : last.cursor
}

/** The cursor `seconds` later, where every event takes the same time. Null once it has reached `to`. */
function advanceByEvents(
  store: StoreApi<Store>,
  scale: EventScale,
  to: Cursor,
  seconds: number,
): Cursor | null {
  const state = store.getState()
  const { approach } = state
  const last = scale.positionAt(to)
  const distance = approach ? last - scale.positionAt(approach.from) : 0
  const byEvents = (): number => Math.max(EVENTS_PER_SECOND, distance / LONGEST_APPROACH_S)
  const drawn = state.timeRange ? undefined : drawnTimeline.get(store)
  const pace: (position: number) => number =
    drawn && approach ? paceToScale(byEvents, drawn, scale, approach) : byEvents
  let position = exactPositions.get(state.cursor) ?? scale.positionAt(state.cursor)
  // The pace may change at every event.
  for (let left = seconds; left > 1e-9 && position < last;) {
    const speed = pace(position)
    const ahead = Math.min(left * speed, Math.floor(position) + 1 - position)
    position += ahead
    left -= ahead / speed
  }
  if (position >= last) return null
  const next = scale.cursorAt(position)
  const moved = { ...(compareCursors(next, state.cursor) > 0 ? next : state.cursor) }
  exactPositions.set(moved, position)
  return moved
}

/** Rests at the end of an approach for the `unread` seconds of its text, and for the tied passage that appeared last. */
function rest(store: StoreApi<Store>, approach: Approach, unread: number): void {
  const state = store.getState()
  const lastPassage = passagesHere(state).slice(1).at(-1) ?? ''
  const restSeconds = Math.max(READING_SECONDS.least, unread, secondsToRead(lastPassage))
  store.setState({
    cursor: approach.to,
    approach: { ...approach, restSeconds },
  })
}

export function playLesson(store: StoreApi<Store>, realSeconds: number): void {
  const state = store.getState()
  const scale = scaleOf(state)
  if (!scale) return
  const { approach } = state
  const seconds = realSeconds * state.rate
  const played = seconds + ((approach && playedSeconds.get(approach)) ?? 0)
  if (approach) playedSeconds.set(approach, played)
  if (approach?.restSeconds)
    return played < approach.restSeconds ? undefined : approach.next?.move()
  const to = approach?.to ?? nextQuestionCursor(state) ?? endOf(state)
  const schedule = approach && scheduleOf(state, scale, approach)
  const cursor = schedule
    ? cursorAtSecond(schedule, played)
    : advanceByEvents(store, scale, to, seconds)
  if (cursor) return cursor === state.cursor ? undefined : store.setState({ cursor })
  if (approach?.next?.seconds) return rest(store, approach, approach.next.seconds - played)
  const first = state.storySteps.findIndex((begin) => begin && compareCursors(begin, to) === 0)
  jump(store, to, approach ? approach.storyStep : first < 0 || experimentHere(state) ? null : first)
}

/** The cursor after an event. The last event before a step stands for that step, so that its text is not passed over. */
export function stopAt(state: AppState, scale: EventScale, position: number): Cursor {
  const isThere = (step: Cursor | null): boolean =>
    step !== null && Math.floor(scale.positionAt(step)) === position
  const steps = answerHere(state) || isChangedHere(state) ? [] : state.storySteps
  return [steps[state.pinned] ?? null, ...steps].find(isThere) ?? scale.cursorAt(position)
}

export function stepEvent(store: StoreApi<Store>, direction: 1 | -1): void {
  const state = store.getState()
  const scale = scaleOf(state)
  if (!scale) return
  const exact = scale.positionAt(state.cursor)
  const isAtStop = compareCursors(state.cursor, stopAt(state, scale, Math.floor(exact))) <= 0
  const now = isAtStop ? Math.floor(exact) : exact
  const position = direction > 0 ? Math.floor(now) + 1 : Math.max(0, Math.ceil(now) - 1)
  const atEnd = position > scale.events.length
  jump(store, atEnd ? endOf(state) : stopAt(state, scale, position))
  store.setState({
    announcement: atEnd ? 'The end of the run.' : scale.describe(position),
  })
}
