/** The line under the picture. Playback tells a few lines on its way, and waits until each can have been read. */
import type { Line } from '../../analysis/lesson/narration.ts'
import type { Cursor } from '../../trace/cursor.ts'
import type { AppState, EventScale, Narration } from './app-state.ts'
import { experimentStep } from './experiment.ts'
import { hasTyped, pictureHere, questionHere, showsCode, stepHere } from './predictions.ts'

const WORDS_PER_SECOND = 4
/** How many lines tell the way to a step: under Play, and after a press of Next or Reveal. */
const MOST_LINES = { play: 4, press: 3 }
/** The least number of events for each line: on the way to a step, and where the run plays on at its own pace. */
const EVENTS_PER_LINE = { approach: 2, free: 10 }

export const secondsToRead = (text: string): number =>
  1 + text.split(/\s+/).length / WORDS_PER_SECOND

export const narrationHere = ({ narration, cursor }: AppState): Narration | null =>
  narration?.cursor === cursor ? narration : null

function linesAhead(state: AppState, scale: EventScale, to: Cursor): Line[] {
  const { approach, cursor } = state
  // A terminal has its own captions, and the code its own panel.
  if (hasTyped(state) || showsCode(state)) return []
  const events = scale.positionAt(to) - scale.positionAt(cursor)
  const most = approach?.next ? MOST_LINES.play : MOST_LINES.press
  const parts = approach
    ? Math.min(most, events / EVENTS_PER_LINE.approach)
    : events / EVENTS_PER_LINE.free
  const isAsking = approach && !state.replay && questionHere(state)
  const { trace } = scale
  const asked = isAsking ? trace.firstAt(to.time) : undefined
  const { show } = experimentStep(state)?.picture ?? pictureHere(state) ?? {}
  const about = state.replay ? questionHere(state)?.because : stepHere(state)?.text
  const range = [trace.prefix(cursor), trace.prefix(to)] as const
  return scale.narrate(show, ...range, Math.ceil(parts), asked, about)
}

/** The narration that is under way, or else a new one up to `to`. */
export function narrationTo(state: AppState, scale: EventScale, to: Cursor): Narration {
  const { approach, cursor } = state
  const known = narrationHere(state)
  if (known?.approach === approach) return known
  const ahead = linesAhead(state, scale, to)
  const text = approach?.rewind ?? ''
  // After a pause on the way, the last line stays until there is another.
  const said =
    text || !known?.line || known.approach?.to === cursor
      ? { text }
      : { text: known.text, line: known.line }
  const hold = text ? secondsToRead(text) : 0
  return {
    ...said,
    cursor,
    approach,
    ahead,
    hold,
    played: 0,
    waits: !!approach && !state.experiment,
  }
}

/** In events per second: the next line is not reached before this one has been read. */
export function speedLimit(narration: Narration, scale: EventScale, position: number): number {
  const { waits, hold, line, ahead } = narration
  if (hold > 0 && !line) return 0
  if (!waits || hold <= 0 || !ahead[0]) return Number.POSITIVE_INFINITY
  return Math.max(0, scale.positionAt(scale.trace.cursorAfter(ahead[0].at)) - position) / hold
}

/** The narration `seconds` later, when playback has moved to `cursor`. */
export function narrated(
  narration: Narration,
  { trace }: EventScale,
  cursor: Cursor,
  seconds: number,
): Narration {
  const prefix = trace.prefix(cursor)
  const { ahead, waits } = narration
  const [hold, played] = [narration.hold - seconds, narration.played + seconds]
  const due = hold > 0 ? -1 : ahead.findLastIndex(({ at }, i) => at < prefix && !(waits && i))
  const line = ahead[due] ?? narration.line
  const text = line?.text(prefix) ?? narration.text
  const now = { ...narration, ...(line && { line }), cursor, text, hold, played }
  return due < 0 ? now : { ...now, ahead: ahead.slice(due + 1), hold: secondsToRead(text) }
}
