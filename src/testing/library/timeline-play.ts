/** Plays the Timeline of a step without a browser, and lists what a viewer would notice. */
import { cursorAt, positionAt } from '../../analysis/lesson/position.ts'
import { withSubject } from '../../analysis/lesson/subject.ts'
import { roundsOf } from '../../analysis/timeline/frames.ts'
import { messagesOf } from '../../analysis/timeline/lane-tracks.ts'
import type { PictureRun } from '../../ui/drawing/picture/moment.ts'
import { centreOf } from '../../ui/drawing/picture/sketch.ts'
import { LABEL_HEIGHT } from '../../ui/views/timeline/plot.ts'
import { type TimelinePanel, timelineScenes } from '../../ui/views/timeline/scene.ts'

const SIZE = { width: 995, height: 440 }
const SETTINGS = { tab: 'timeline', timeRange: null, unfolded: [] } as const
const SHARES = [0.23, 0.55, 0.87]

const placesOf = ({ rows, sketch }: TimelinePanel): string[] => [
  ...rows.map(({ name, y }) => `row ${name} at ${y}`),
  ...sketch.targets.map(
    ({ record, box, path }) => `record ${record} at ${box.x}, ${box.y} ${path}`,
  ),
]

function partialRounds(
  { model: whole, step, cursor }: PictureRun,
  { sketch, rows }: TimelinePanel,
) {
  const model = withSubject(whole, step?.show)
  const prefix = model.trace.prefix(cursor)
  const rowOf = (node) => rows.findIndex((row) => row.node === node)
  const drawn = new Set(sketch.tips.keys())
  const arrived = (item) =>
    item.arrivals.filter(({ at, to }) => at < prefix && rowOf(to) !== rowOf(item.node))
  const isDrawn = (item) => arrived(item).some(({ at }) => drawn.has(at))
  // A session may be drawn with summaries, in which one arrow stands for a request with its replies.
  const [all, summaries] = [model.unfolded, model.overview ?? model.unfolded].map((unfolded) => {
    const shown = unfolded === model.unfolded ? model : { ...model, unfolded }
    return [...new Set(messagesOf(shown).all.filter(isDrawn).flatMap(roundsOf(shown)))]
      .filter((item) => arrived(item).some(({ at }) => !drawn.has(at)))
      .map(({ label, at }) => `a round lacks ${label} (record ${at})`)
  })
  return summaries.length === 0 ? [] : all
}

/** Unless the two begin together, a later message's label never stands left of an earlier one's. */
function labelsOutOfOrder({ model: { trace } }: PictureRun, { sketch }: TimelinePanel): string[] {
  const labels = sketch.targets.filter(
    ({ type, box }) => type === 'message' && box.height === LABEL_HEIGHT,
  )
  return labels.flatMap((earlier) =>
    labels
      .filter(({ record }) => trace.time(record) > trace.time(earlier.record))
      .filter(
        ({ box }) =>
          box.x < earlier.box.x - LABEL_HEIGHT && centreOf(box)[0] < centreOf(earlier.box)[0],
      )
      .map(({ label }) => `${label} is left of ${earlier.label}`),
  )
}

/** `run` is at the step's end. Each instant is laid out afresh, as when a link opens there. */
export function playProblems(run: PictureRun, from = run.step?.first ?? run.step?.from): string[] {
  const { model } = run
  const [first, last] = [from ? positionAt(model, from) : 0, positionAt(model, run.cursor)]
  const cursors = SHARES.map((share) => cursorAt(model, first + share * (last - first)))
  let before: string[] = []
  return [...(last - first >= 1 ? cursors : []), run.cursor].flatMap((cursor) => {
    const now = { ...run, cursor }
    const [panel] = timelineScenes()([now], SIZE, SETTINGS).panels
    const places = new Set(placesOf(panel))
    const moved = before.filter((place) => !places.has(place))
    before = [...places]
    const prefix = Math.max(1, model.trace.prefix(cursor))
    return [
      ...moved.map((place) => `${place} has moved`),
      ...panel.sketch.targets
        .filter(({ record }) => record >= prefix)
        .map(({ label }) => `${label} is early`),
      ...partialRounds(now, panel),
      ...labelsOutOfOrder(now, panel),
    ]
  })
}
