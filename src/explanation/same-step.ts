/** A parameter that changes only times and amounts is best seen in the step's own picture, drawn again. */

import { compareCursors } from '../analysis/cursors.ts'
import { type Show, withDecidedMessages } from '../analysis/lesson/subject.ts'
import { rangeStart, stepCursors } from '../analysis/story/story-steps.ts'
import {
  answerPicture,
  type Picture,
  stepPicture,
  takeawayPicture,
} from '../scenario/document/story/pictures.ts'
import type { Cursor } from '../simulation/trace/cursor.ts'
import { type Context, cursorAfter } from './context.ts'
import { type PictureEvent, pictureEventsOf } from './events.ts'
import type { ExplainedRun, ExplanationPicture } from './explanation.ts'
import { figureAt, figureText } from './picture.ts'

/** The pictures of the lesson's steps, answers and takeaway, in order. */
function picturesOf({ document }: Context): Picture[] {
  const pages = document.story.flatMap((step) => {
    const question = document.predictions.find(({ id }) => id === step.ask)
    const own = stepPicture(document, step)
    return question ? [own, answerPicture(document, step, question)] : [own]
  })
  return [...pages, takeawayPicture(document) ?? []].flat()
}

/** All that a picture shows, as text. Only a diagram to scale shows the times of its events. */
function contentOf({ model }: ExplainedRun, picture: ExplanationPicture): string {
  const { first, to, figures, show } = picture
  const names = figures?.length ? figures : [model.defaultFigure]
  const [begin, end] = [first ? model.trace.prefix(first) : 0, model.trace.prefix(to)]
  const isDrawn = ({ at, item }: PictureEvent): boolean => !!item && at >= begin && at < end
  const events = names.includes('sequence')
    ? pictureEventsOf(withDecidedMessages(model)).filter(isDrawn)
    : []
  return JSON.stringify([
    names.map((name) => figureText(model, name, to)),
    events.map(({ at, label }) => [label, show?.axis === 'time' && model.trace.time(at)]),
  ])
}

/** The current step's picture in the changed run. Null if the step's events do not exist there, or if nothing in it differs. */
export function sameStepOf(context: Context): ExplanationPicture | null {
  const { run, baseline, picture } = context
  if (!baseline || !picture) return null
  const pages = picturesOf(context)
  const cursors = stepCursors(baseline.model.trace, pages)
  const step = pages[cursors.findIndex((each) => each && compareCursors(each, picture.to) === 0)]
  if (!step) return null
  const [own] = stepCursors(run.model.trace, [step])
  // A schedule keeps all that has happened, so its end shows more than the step's instant.
  const isSchedule =
    own && picture.figures?.every((name) => figureAt(run.model, name, own)?.type === 'gantt')
  const last = pictureEventsOf(run.model).at(-1)
  const to = isSchedule && picture.figures?.length && last ? cursorAfter(context, last.at) : own
  const first =
    (picture.first && rangeStart(run.model.trace, step.historyFrom ?? step.from)) ?? undefined
  if (!to || to.time === 0 || (picture.first && (!first || first.time > to.time))) return null
  // The step's lists of machines know nothing of those that the change adds.
  const { machines: _machines, lanes: _lanes, ...forAll } = picture.show ?? {}
  const show: Show | undefined =
    run.model.lanes.length === baseline.model.lanes.length ? picture.show : forAll
  const figures = picture.figures?.filter((name) => !name.startsWith('plot:'))
  const again = { first, to, figures, show }
  const [content, usual] = [contentOf(run, again), contentOf(baseline, { ...picture, figures })]
  if (content === usual) return null
  if (show?.axis === 'time') return again
  const history = { entries: [], end: run.model.trace.prefix(to) }
  return { ...again, show: { ...show, mode: 'experiment', history } }
}

/** The first stop under a new value. It follows the first message, because empty lanes give the class nothing to predict from. */
export function startOf(context: Context, { first, to }: ExplanationPicture): Cursor {
  const { trace } = context.run.model
  const begin = first ? trace.prefix(first) : 0
  const event = context.events.find(({ type, at }) => type === 'arrival' && at >= begin)
  const isEarly = event && trace.time(event.at) < to.time
  return isEarly ? cursorAfter(context, event.at) : (first ?? { time: 0, ordinal: -1 })
}
