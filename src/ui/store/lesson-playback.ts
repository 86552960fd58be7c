/** Moves the cursor so that every event of the picture takes the same time. */

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '../../analysis/steps.ts'
import type { Cursor } from '../../trace/cursor.ts'
import { paceToScale } from '../timeline/pace.ts'
import { drawnTimeline } from '../timeline/zoom.ts'
import type { Approach, AppState, EventScale, Narration, Store } from './app-state.ts'
import { isVaried } from './changes.ts'
import { livePace } from './live-pace.ts'
import { narrated, narrationTo, secondsToRead, speedLimit } from './narrator.ts'
import { endOnScreen } from './on-screen.ts'
import {
  hasTyped,
  isChangedHere,
  nextQuestionCursor,
  storyOf,
  syncQuestion,
} from './predictions.ts'

export const RATES: readonly number[] = [0.5, 1, 2, 4, 16]
const EVENTS_PER_SECOND = 2.5
/** Playback to the next step speeds up so that it takes no longer than this, unless there is more to read. */
const LONGEST_APPROACH_S = 6
const READING_SECONDS = { least: 2, most: 15 }
/** Under Play, a step's motion lasts this share of the time that its text takes to read, if it has enough events. */
const MOVING_SHARE = 0.75
const LONGEST_EVENT_S = 4

export const readingSeconds = ({ title, text }: { title: string; text: string }): number =>
  Math.min(READING_SECONDS.most, secondsToRead(`${title} ${text}`))

export const endOf = (state: AppState): Cursor => ({ time: endOnScreen(state), ordinal: -1 })

export const scaleOf = ({ scale, run }: AppState): EventScale | null =>
  scale?.trace === run?.trace ? scale : null

/** A varied step's title is announced once it is known to hold. */
function announced(state: AppState, storyStep: number | null): Partial<AppState> {
  if (storyStep === null) return {}
  return { announcement: isVaried(state) ? '' : (storyOf(state)[storyStep]?.title ?? '') }
}

export function jump(
  store: StoreApi<Store>,
  cursor: Cursor,
  storyStep: number | null = null,
): void {
  const state = store.getState()
  store.setState({
    cursor,
    layer: storyOf(state)[storyStep ?? -1]?.layer ?? state.layer,
    approach: null,
    playing: false,
    finished: false,
    openQuestion: null,
    ...(storyStep === null ? {} : { pinned: storyStep }),
    ...announced(state, storyStep),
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
  { next, rewind }: { next?: Approach['next']; rewind?: string | undefined } = {},
): void {
  const from = compareCursors(start, to) < 0 ? start : to
  if (!next && (prefersNoAnimation() || from === to)) {
    jump(store, to, storyStep)
    const still = {
      cursor: to,
      approach: { from, to, storyStep, rewind },
      ahead: [],
      hold: 0,
      played: 0,
    }
    return store.setState({ narration: rewind ? { ...still, text: rewind } : null })
  }
  store.setState({
    cursor: from,
    approach: { from, to, storyStep, rewind, ...(next && { next }) },
    ...(storyStep === null ? {} : { pinned: storyStep }),
    playing: true,
    openQuestion: null,
    finished: false,
  })
}

export function finishApproach(store: StoreApi<Store>): void {
  const { approach } = store.getState()
  if (approach) jump(store, approach.to, approach.storyStep)
}

/** A cursor cannot express progress between two events of one instant, so that is kept beside it. */
const exactPositions = new WeakMap<Cursor, number>()
/** While playback waits for the reader, a narration's clock runs here, because each change of the state is rendered. */
const waited = new WeakMap<Narration, Narration>()

function eventsPerSecond(approach: Approach | null, distance: number): number {
  const usual = Math.max(EVENTS_PER_SECOND, distance / LONGEST_APPROACH_S)
  if (!approach?.next || approach.storyStep === null) return usual
  const longest = LONGEST_EVENT_S * Math.max(1, distance)
  return Math.min(usual, distance / Math.min(longest, MOVING_SHARE * approach.next.seconds))
}

/** Rests at the end of an approach until its text and its last line have been read, and then makes the next move. */
function rest(store: StoreApi<Store>, narration: Narration, { next, storyStep }: Approach): void {
  const { cursor, played, hold, rest } = narration
  if (!next) return
  if (rest) return played >= rest.until ? next.move() : store.setState({ narration })
  const seconds = next.seconds && Math.max(READING_SECONDS.least, hold, next.seconds - played)
  store.setState({
    cursor,
    narration: { ...narration, rest: { until: played + seconds, seconds } },
    ...announced(store.getState(), storyStep),
  })
}

export function playLesson(store: StoreApi<Store>, seconds: number): void {
  const state = store.getState()
  const scale = scaleOf(state)
  if (!scale) return
  const { approach } = state
  const to = approach?.to ?? nextQuestionCursor(state) ?? endOf(state)
  const last = scale.positionAt(to)
  const distance = approach ? last - scale.positionAt(approach.from) : 0
  const realFrom = approach?.isLive ? state.inputs?.interventions.at(-1)?.time : undefined
  const byEvents =
    approach && (approach.isLive || hasTyped(state))
      ? livePace(scale, approach, realFrom)
      : () => eventsPerSecond(approach, distance)
  const drawn = state.timeRange ? undefined : drawnTimeline.get(store)
  const pace =
    drawn && approach ? paceToScale(byEvents, drawn, scale, approach, realFrom) : byEvents
  let position = exactPositions.get(state.cursor) ?? scale.positionAt(state.cursor)
  const shown = narrationTo(state, scale, to)
  const before = waited.get(shown) ?? shown
  const limit = speedLimit(before, scale, position)
  // The pace may change at every event.
  for (let left = seconds * state.rate; left > 1e-9 && position < last && limit > 0; ) {
    const speed = Math.min(limit, pace(position))
    const ahead = Math.min(left * speed, Math.floor(position) + 1 - position)
    position += ahead
    left -= ahead / speed
  }
  const next = scale.cursorAt(position)
  const moved = { ...(compareCursors(next, state.cursor) > 0 ? next : state.cursor) }
  const cursor = position >= last ? to : moved
  const narration = narrated(before, scale, cursor, seconds * state.rate)
  const { hold, played } = narration
  const waits = position < last ? limit === 0 && hold > 0 : played < (narration.rest?.until ?? 0)
  if (waits && shown === state.narration && narration.ahead === shown.ahead)
    return void waited.set(shown, narration)
  if (position < last) {
    exactPositions.set(cursor, position)
    return store.setState({ cursor, narration })
  }
  if (approach?.next) return rest(store, narration, approach)
  const first = state.storySteps.findIndex((begin) => begin && compareCursors(begin, to) === 0)
  jump(store, to, approach ? approach.storyStep : first < 0 || state.experiment ? null : first)
  store.setState({ narration })
}

/** The cursor after an event. The last event before a step stands for that step, so that its text is not passed over. */
export function stopAt(state: AppState, scale: EventScale, position: number): Cursor {
  const isThere = (step: Cursor | null): boolean =>
    step !== null && Math.floor(scale.positionAt(step)) === position
  const steps = state.replay || isChangedHere(state) ? [] : state.storySteps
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
