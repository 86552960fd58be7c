/** Chooses the part of a run that is laid out. It changes seldom, so that playback can reuse the layout. */

import { chartKindOf } from '../../../analysis/lesson/chart-kind.ts'
import { withSubject } from '../../../analysis/lesson/subject.ts'
import {
  buildFrame,
  frameAt,
  framesWithRoom,
  growingFrame,
  isBuildAt,
  rangeOfTopic,
  wholeStory,
} from '../../../analysis/timeline/frames.ts'
import type { TimeRange } from '../../../analysis/timeline/track.ts'
import { valuedSession } from '../../../analysis/timeline/valued-session.ts'
import { wirePage } from '../../../analysis/wire/pages.ts'
import { NS_PER_MS } from '../../../base/time-units.ts'
import { type ChosenRange, isZoomed } from '../../../sharing/links/chosen-range.ts'
import type { Cursor } from '../../../simulation/trace/cursor.ts'
import { hasMainCable } from '../../../simulation/trace/networks.ts'
import { forLayout, momentOf, type PictureRun } from '../../drawing/picture/moment.ts'
import { axisOf, levelOf } from './level-view.ts'
import { rangeOfStep } from './range.ts'
import { padRange } from './scale.ts'

export interface Framing {
  readonly tab: 'timeline' | 'wire'
  /** Null for the step's range. */
  readonly timeRange: ChosenRange | null
  /** The user is typing commands, so the axis must not come from the future. */
  readonly isLive?: boolean
  /** A session's commands are shown together in this width, on an elastic axis. Absent if the axis is to scale. */
  readonly sharedWidth?: number | undefined
  /** The range is a long scenario's, and no closer than its own, so it reveals no further messages. */
  readonly isScrolled?: boolean
}

/** A run at the end of its step or command. It is the same wherever the cursor is within that. */
export interface FramedRun extends PictureRun {
  /** Absent for a step, which has a range of its own. */
  readonly frame?: TimeRange
  /** Its command still runs, so no part of the axis is known to be idle. */
  readonly isGrowing?: boolean
  /** Its frame is a page of the Wire, which a compared run does not share. */
  readonly isPaged?: boolean
  /** Those of its level's waits that have begun. */
  readonly waits?: readonly TimeRange[]
}

/** An explanation's numbers tell what its added marks would. Without those marks, a session keeps its own rows and summaries. */
export function withoutAddedMarks(run: PictureRun): PictureRun {
  const { model, step } = run
  if (chartKindOf(model) !== 'summary' || step?.show?.mode !== 'experiment' || !step.show.additions)
    return run
  const { additions: _, ...show } = step.show
  return { ...run, step: { ...step, show } }
}

/** A Sandbox's Timeline has the session's values, and a scenario's only what its figure is of. The Wire and the levels have all. */
export function withOwnModel(run: PictureRun, { tab, timeRange, isScrolled }: Framing): PictureRun {
  const { model, step } = run
  const { hasValues, plan } = step?.show ?? {}
  if (!hasValues || tab !== 'timeline') return run
  const reduced = plan && step?.whole?.sessionOf(model, plan, isZoomed(timeRange) && !isScrolled)
  return { ...run, model: reduced ?? valuedSession(model) }
}

/** The commands that an elastic axis of this width shows together. A scenario has all of its own, and grows or scrolls. */
export function togetherIn(
  { model, cursor, step }: PictureRun,
  width: number,
): TimeRange | undefined {
  const plan = step?.show?.plan
  return plan ? wholeStory(model, plan, cursor.time) : framesWithRoom(model, cursor.time, width)
}

export function framed(given: PictureRun, framing: Framing): FramedRun {
  const { tab, timeRange, isLive, sharedWidth } = framing
  const run = withoutAddedMarks(given)
  const { model, step, title, cursor, isReadOnly = false } = run
  const level = levelOf(run)
  if (level) {
    const { highlight, reserved, look, isQuestionOpen } = step ?? {}
    const axis = axisOf(model, level, step?.show?.endsAtCursor ? cursor.time : level.to)
    const to: Cursor = { time: Math.min(level.to, (timeRange ?? axis.frame).to), ordinal: -1 }
    return {
      model,
      title,
      isReadOnly,
      ...axis,
      cursor: to,
      step: { to, highlight, reserved, look, isQuestionOpen, show: { inside: level.name } },
    }
  }
  if (step && momentOf(run, { ...step, highlight: step.highlight && [] }).step) {
    const to = step.until ?? step.to
    return { model, title, isReadOnly, cursor: to, step: { ...step, to } }
  }
  const topic = step?.show?.topic
  const { plan, isSaved } = step?.show ?? {}
  const saved =
    plan && isSaved ? { from: plan.fromNs, to: Math.max(cursor.time, plan.fromNs + 1) } : undefined
  const story =
    saved ??
    (plan && model.overview && tab === 'timeline'
      ? wholeStory(model, plan, cursor.time)
      : undefined)
  const together = story ?? (sharedWidth ? togetherIn(run, sharedWidth) : undefined)
  const whole = topic ? rangeOfTopic(model, topic) : (together ?? frameAt(model, cursor.time))
  const liveFrame = isBuildAt(model, cursor.time) ? buildFrame : growingFrame
  const ofSession = isLive && !topic && !together ? liveFrame(whole, cursor.time) : undefined
  // With other users, no frame depends on when a command ends.
  const growing = model.setup.otherUsers && !topic && !story ? whole : ofSession
  const frame = growing ?? whole
  const to: Cursor = { time: (timeRange ?? padRange(frame, [])).to, ordinal: -1 }
  return {
    model,
    title,
    isReadOnly,
    frame,
    isGrowing: !!growing,
    cursor: to,
    step: { to, show: step?.show, isQuestionOpen: step?.isQuestionOpen },
  }
}

/** Where frames would be hairlines, the Wire follows the latest ones until its range is over. */
export function paged(run: FramedRun, { tab, timeRange }: Framing, time: number): FramedRun {
  const { model, step } = run
  if (tab !== 'wire' || timeRange || !hasMainCable(model.setup) || levelOf(run)?.kind === 'frame')
    return run
  const range =
    run.frame ??
    rangeOfStep(forLayout(momentOf({ ...run, model: withSubject(model, step?.show) }, step)), step)
  const frame = wirePage(model, range, time)
  return frame ? { ...run, frame, waits: [], isPaged: true } : run
}

/** A step's choice of events and machines would make the earlier steps look idle, and its choice of axis would keep their waits. */
function withEarlierEvents({ model, step, title }: PictureRun): PictureRun['step'] {
  if (!step?.show) return step
  const { messages: _messages, topic: _topic, axis: _axis, ...withEvents } = step.show
  const { lanes: _lanes, machines: _machines, ...withMachines } = withEvents
  // Compared runs, which have titles, have no room for more lanes.
  if (!step.isQuestionOpen) return { ...step, show: title ? withEvents : withMachines }
  // What a question hides in its own range may be its answer.
  const messagesFrom = step.first ? model.trace.prefix(step.first) : 0
  return { ...step, show: { ...step.show, messagesFrom } }
}

/**
 * A run may go on after its last frame. The axis doubles once for that, because a longer silence would squeeze the
 * events.
 * If the last frame ends at 4 s, a cursor at 5 s extends it to 8 s, but one at 9 s does not.
 */
function reaching(run: FramedRun, time: number): FramedRun {
  const { frame, cursor, step, model } = run
  if (!frame || time <= cursor.time || time > 2 * frame.to) return run
  const to: Cursor = { time: Math.min(2 * frame.to, model.trace.simulatedNs), ordinal: -1 }
  return { ...run, frame: { ...frame, to: to.time }, cursor: to, step: { ...step, to } }
}

/**
 * The run after Fit run. A step may go on for an hour after `time`, so an axis to scale doubles whenever it is full.
 * If the step ends at 64 s, a cursor at 5 s has an axis of 8 s, and one at 9 s an axis of 16 s.
 */
export function fitted(
  given: FramedRun,
  { isLive, isElastic }: Framing & { readonly isElastic?: boolean },
  time: number,
): FramedRun {
  if (levelOf(given)) return given
  const run = isLive ? given : reaching(given, time)
  let to = run.frame?.to ?? run.cursor.time
  const doubles = !run.isGrowing && !(isElastic && !run.frame)
  while (doubles && to >= 2 * Math.max(time, NS_PER_MS)) to = Math.ceil(to / 2)
  return { ...run, step: withEarlierEvents(run), frame: { from: 0, to } }
}
