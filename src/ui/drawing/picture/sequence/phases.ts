/** The bands that name the phases. Their edges state when a phase begins, so a label gives way and an edge never does. */
import { duringQuestion } from '../../../../analysis/lesson/declared-bar.ts'
import type { LessonModel, Status } from '../../../../analysis/lesson/model.ts'
import { byRecord, latest } from '../../../../analysis/lesson/sorted.ts'
import { cached } from '../../../../base/cached.ts'
import { countWhile } from '../../../../base/search.ts'
import type { Moment } from '../moment.ts'
import type { Sketch } from '../sketch.ts'
import { fits, textWidth } from '../text.ts'
import type { Grid, Spacing, WaitBand } from './grid.ts'

const MOST_PHASES = 24
const GAP = 4
const PADDING = 8

/** `Phase 2` for `Phase 2: decision`. */
const shortName = (text: string): string => text.split(':')[0] ?? ''

/** `round 2` of `Pre-copy round 2`, for a sandbox, which cannot widen a phase for its name. */
const NUMBERED_END = /\w+ \d+$/

interface Band extends Status {
  /** Its text and the shorter forms of it, if a bar gives them. */
  readonly forms?: readonly string[]
}

/** A phase that a crash has cut short is no longer true. After C's crash, “Phase 1: voting” gives way to “T1 · blocked: C is down”. */
function withInterruptions({ phases, bars }: LessonModel, isQuestionOpen: boolean): Band[] {
  const ofBars = bars().flatMap((bar) => {
    const { name, stretches, interruptions = [] } = bar
    if (interruptions.length === 0) return []
    return (isQuestionOpen ? duringQuestion(bar) : stretches).flatMap(({ at, words, tone }) => {
      const phase = latest(phases, at + 1)
      const isCutShort = phase?.text && interruptions.some((each) => phase.at < each && each <= at)
      const forms = words.flatMap((each) => [`${name} · ${each}`, each])
      return isCutShort ? { at, tone, text: forms[0] ?? '', forms } : []
    })
  })
  return [...phases, ...ofBars].sort(byRecord)
}

const bandsOf = cached((model: LessonModel) => withInterruptions(model, false))
const bandsDuringQuestion = cached((model: LessonModel) => withInterruptions(model, true))

export function bandsAt({ model, isQuestionOpen }: Moment): readonly Band[] {
  if (model.outages.length === 0 || model.phases.length === 0) return model.phases
  return isQuestionOpen ? bandsDuringQuestion(model) : bandsOf(model)
}

type Places = Pick<Spacing, 'ticks' | 'waits'>

/**
 * Where a record falls: just before the next event, but after the last one. Within the band of a wait, its time decides.
 * It is undefined if no event follows.
 */
export function xAmong({ ticks, waits }: Places, grid: Grid, record: number): number | undefined {
  const { timeOf } = grid
  const endOf = ({ at, endTime }: WaitBand): number => endTime ?? timeOf(at)
  const wait = waits?.find((each) => each.since < record && timeOf(record) < endOf(each))
  if (wait) {
    const share = (timeOf(record) - timeOf(wait.since)) / (endOf(wait) - timeOf(wait.since))
    return wait.x + share * (wait.width - GAP)
  }
  const passed = countWhile(ticks, ({ at }) => at < record)
  const [last, next] = [ticks[passed - 1], ticks[passed]]
  return last ? next && Math.max(last.x, next.x - GAP) : grid.left
}

/** A change from before a step's range stands midway between its neighbours, or it would seem to come with the next. */
export function xBetween({ ticks }: Places, { timeOf }: Grid, record: number): number {
  const passed = countWhile(ticks, ({ at }) => at < record)
  const [last, next] = [ticks[passed - 1], ticks[passed]]
  return last && next && timeOf(record) < timeOf(next.at) ? (last.x + next.x) / 2 : Infinity
}

/** How far right the band of the last phase must reach for its short name. The events end at `right`. */
export function reachOfPhases(places: Places, grid: Grid, until: number, right: number): number {
  const phase = grid.phases[countWhile(grid.phases, ({ at }) => at < until) - 1]
  if (!phase?.text) return 0
  const x = xAmong(places, grid, phase.at) ?? right + GAP
  return x + textWidth(shortName(phase.text), 12) + PADDING - GAP + 1
}

/** A step can still highlight a phase at the instant at which it ends. */
function withLastInstant(begun: readonly Band[], moment: Moment): readonly Band[] {
  const [phase, end] = [begun.at(-2), begun.at(-1)]
  const endsNow = end?.text === '' && moment.model.trace.time(end.at) === moment.time
  return endsNow && moment.highlights.of(phase?.text ?? '').length > 0 ? begun.slice(0, -1) : begun
}

/** The current phase's band ends at `end`, which is the cursor. */
export function drawPhases(
  sketch: Sketch,
  moment: Moment,
  begun: readonly Band[],
  xOf: (record: number) => number,
  [start, end]: readonly [number, number],
): void {
  let right = end
  const latestFirst = withLastInstant(begun, moment).slice(-MOST_PHASES).reverse()
  for (const [i, phase] of latestFirst.entries()) {
    const { at, text } = phase
    const matches = moment.highlights.of(text)
    const x = xOf(at)
    const names = phase.forms ?? [
      text,
      shortName(text),
      ...((sketch.scrolls && text.match(NUMBERED_END)) || []),
    ]
    const label = names.find((each) => fits(each, right - x - PADDING)) ?? ''
    const isWanted = text !== '' && (i === 0 || matches.length > 0)
    if (label || isWanted)
      sketch.chip({ x, y: 8, width: Math.max(2, right - x), height: 24 }, label, 'muted', matches)
    // A phase that has only just begun is named after its band.
    const after = names.find((each) => textWidth(each, 13) <= sketch.width - right - 2 * PADDING)
    if (i === 0 && !label && after)
      sketch.text([right + PADDING, 20], after, { size: 13, bold: true, ink: 'ink-2' })
    // A bar's short form may use other words, such as “outcomes differ”, and the picture's words must have those.
    const told = (phase.forms && (label || (i === 0 && after))) || text
    if (text && (label || isWanted))
      sketch.drawn.push({ type: 'phase', phase: { ...phase, text: told } })
    right = x - GAP
    if (right < start) return
  }
}
