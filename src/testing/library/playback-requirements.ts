/** Plays a lesson in the page's store, and lists what the frames between its steps do wrong. */

import { compareCursors } from '../../analysis/cursors.ts'
import type { Item } from '../../analysis/lesson/model.ts'
import { applySummaries, withSubject } from '../../analysis/lesson/subject.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { keptSize } from '../../ui/drawing/picture/kept-size.ts'
import { sizeBeforeZoom } from '../../ui/drawing/picture/legible-height.ts'
import { forLayout, momentOf, type PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Panel, type Size, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { withFixedRows } from '../../ui/drawing/picture/sequence/fixed-rows.ts'
import { layoutOf } from '../../ui/drawing/picture/sequence/layout.ts'
import type { Approach, AppState, EventScale } from '../../ui/store/app-state.ts'
import { answerHere } from '../../ui/store/modes/mode.ts'
import { pictureRuns } from '../../ui/store/pictures/step-focus.ts'
import { isAnswerShown } from '../../ui/store/story/questions.ts'
import { sideOfStep, stepHere } from '../../ui/store/story/steps.ts'
import { cachedWalk } from './lesson-walk.ts'

const SCREENS = { laptop: { width: 1006, height: 638 }, phone: { width: 390, height: 350 } }
const SHARES = [0.15, 0.4, 0.65, 0.9]
/** A lane is one straight line. The outline of a growing bar may have the same colour. */
const STRAIGHT = /^M[\d. ]+L[\d. ]+$/

const isDiagram = ({ name }: Panel): boolean => name.includes('Sequence diagram')

/** Where the panels are, and a diagram's lanes and events. A figure may change its scale with its contents. */
function placesIn(panels: readonly Panel[]): [what: string, where: string][] {
  return panels.flatMap((panel, i): [string, string][] => {
    const { x, y, scale, sketch } = panel
    if (!isDiagram(panel)) return [[`panel ${i}`, `${x} ${y}`]]
    const lanes = sketch.shapes.flatMap((shape) =>
      shape.type === 'path' && shape.stroke === 'line-strong' && STRAIGHT.test(shape.d)
        ? shape.d
        : [],
    )
    if (lanes.length === 0) throw new Error('No lane was found in a diagram.')
    const starts = new Map<number, number>()
    for (const { record, x } of sketch.events.values())
      starts.set(record, Math.min(x, starts.get(record) ?? x))
    return [
      [`diagram ${i}`, `${x} ${y} ${scale} ${lanes}`],
      ...[...starts].map(([record, x]): [string, string] => [
        `event ${record} in diagram ${i}`,
        `${x}`,
      ]),
    ]
  })
}

/** Replies without their requests, requests without their replies, and fans with only some of their arrows. */
function partialRounds(run: PictureRun, parts: readonly Panel[]): string[] {
  if (!parts[0]) return []
  const show = run.step?.show
  const whole = momentOf(
    { ...run, model: withSubject(applySummaries(run.model, show), show) },
    run.step,
  )
  const [moment] = withFixedRows(forLayout(whole), parts[0].sketch, 0)
  const layouts = parts.map(({ sketch }) => {
    const part = { ...forLayout(whole), range: sketch.range ?? whole.range }
    return layoutOf(withFixedRows(part, sketch, 0)[0], sketch, 0)
  })
  const [slots, axis] = [layouts.flatMap((each) => each.slots), layouts[0]?.axis]
  // A time axis has no place for what precedes it.
  const first = (axis && moment.range?.first) || 0
  const drawn = new Set(
    slots.flatMap(({ source }) => source.repeats ?? [source]).map(({ at }) => at),
  )
  const sent = moment.model.unfolded.all.filter(
    ({ type, at }) => type === 'message' && first <= at && at < moment.prefix,
  )
  const isFan = (a: Item, b: Item): boolean =>
    a.node === b.node &&
    a.label === b.label &&
    a.tone === 'request' &&
    a.at < b.at &&
    b.at < a.end &&
    a.arrivals[0]?.to !== b.arrivals[0]?.to
  return sent.flatMap((item, i) => {
    const previous = sent[i - 1]
    const other = item.request ?? (previous && isFan(previous, item) ? previous.at : item.at)
    // A step may name a reply alone, and so hide its request.
    return !sent.some(({ at }) => at === other) || drawn.has(item.at) === drawn.has(other)
      ? []
      : [`the round of ${item.label} is partial`]
  })
}

/** The frames on the way to `end`, as a pause or the slider leaves them. */
function framesBefore(end: AppState, { from, to }: Approach): AppState[] {
  const scale = end.scale as EventScale
  const [first, last] = [scale.positionAt(from), scale.positionAt(to)]
  return SHARES.map((share) => scale.cursorAt(first + share * (last - first)))
    .filter((cursor) => from.time < cursor.time && compareCursors(cursor, to) < 0)
    .map((cursor) => ({ ...end, cursor }))
}

function pictureProblems(frames: readonly AppState[], box: Size): string[] {
  const known = new Map<string, string>()
  const size = keptSize(pictureRuns(frames[0] as AppState), { ...box, shrinks: true })
  return frames.flatMap((frame) => {
    const runs = pictureRuns(frame)
    const panels = sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))
    const places = placesIn(panels)
    const moved = places.find(([what, where]) => (known.get(what) ?? where) !== where)
    for (const [what, where] of places) known.set(what, where)
    return [
      ...(moved ? [`${moved[0]} moves`] : []),
      ...runs.flatMap((run, i) =>
        partialRounds(
          run,
          panels.filter((each) => isDiagram(each) && each.comparedRun === i + 1),
        ),
      ),
    ]
  })
}

function captionProblems(frame: AppState, end: AppState): string[] {
  if (stepHere(frame) !== stepHere(end)) return ['another step is shown']
  const isTold = answerHere(frame) ? isAnswerShown(frame) : sideOfStep(frame) === 'at'
  return isTold ? ['the text is shown before its instant'] : []
}

export async function playbackProblems(document: ScenarioDocument): Promise<string[]> {
  const { stops } = await cachedWalk(document)
  const problems: string[] = []
  for (const [i, { state: end, approaches }] of stops.slice(0, -1).entries()) {
    const [before, way] = [stops[i - 1]?.state ?? end, approaches.at(-1)]
    const frames = way ? framesBefore(end, way) : []
    // The slider comes from the previous step, which is still pinned. It cannot change to another named run.
    const isSameRun = before.run === end.run && before.named === end.named
    const isAhead = isSameRun && !answerHere(before) && before.cursor.time < end.cursor.time
    const slid = isAhead ? frames.map((frame) => ({ ...frame, pinned: before.pinned })) : []
    const found = [
      ...[...frames, ...slid].flatMap((frame) => captionProblems(frame, end)),
      ...Object.entries(SCREENS).flatMap(([screen, box]) =>
        pictureProblems([...frames, end], box).map((each) => `${each} on a ${screen}`),
      ),
    ]
    problems.push(
      ...found.map((each) => `${stepHere(end)?.id}${answerHere(end) ? ' (answer)' : ''}: ${each}`),
    )
  }
  return [...new Set(problems)]
}
