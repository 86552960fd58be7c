/** Draws an experiment's picture as the page does, and lists what is where, for the audit. */

import { nowAt } from '../../analysis/lesson/figure.ts'
import { applySummaries, withDecidedMessages, withSubject } from '../../analysis/lesson/subject.ts'
import { groupBy } from '../../base/group-by.ts'
import type { ExplainedRun, ExplanationStep } from '../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { placeCauses } from '../../ui/drawing/picture/cause-places.ts'
import { loadGraphLayout } from '../../ui/drawing/picture/machines/graph-layout.ts'
import { type Moment, momentOf, type PictureRun } from '../../ui/drawing/picture/moment.ts'
import { type Panel, scaleFor, sceneOf } from '../../ui/drawing/picture/scene.ts'
import { withFixedRows } from '../../ui/drawing/picture/sequence/fixed-rows.ts'
import { textOf } from '../../ui/drawing/picture/sequence/grid.ts'
import { PAN_PER_ITEM } from '../../ui/drawing/picture/sequence/history-controls.ts'
import { layoutOf } from '../../ui/drawing/picture/sequence/layout.ts'
import type { Point, Sketch } from '../../ui/drawing/picture/sketch.ts'
import type { Diagram, Drawing } from '../audit/evidence.ts'
import { pointsOf } from '../audit/labels.ts'
import { cachedPlots } from '../library/cached-runs.ts'
import { SLIDE_SIZES } from '../library/slides.ts'

// The explainer's models do not come from `loadLessonModel`, which would load it.
await loadGraphLayout()

/** The picture's size in a window of 1366 × 768. */
const [SIZE] = SLIDE_SIZES
const DIAGRAM = 'Sequence diagram'

function diagramOf(whole: Moment, sketch: Sketch, panned = 0): Diagram {
  const [moment, back] = withFixedRows(whole, sketch, panned)
  const { grid, slots, scroll, axis } = layoutOf(moment, sketch, back)
  const ownArrows = groupBy(slots, ({ source }) => source)
  const drawn = slots
    .filter(({ item }) => item.at < Math.max(1, moment.prefix))
    .map((slot, i) => ({
      item: slot.item,
      // An arrow of a burst does not stand for the others that have their own.
      standsFor: (slot.source.repeats ?? [slot.source]).filter(
        ({ at }) =>
          at === slot.item.at || !ownArrows.get(slot.source)?.some(({ item }) => item.at === at),
      ),
      group: slot.group.members,
      text: slot.box && textOf(slot, grid, moment.prefix),
      x: slot.x,
      box: slot.box && (sketch.targets[i]?.box ?? slot.box),
      rays: pointsOf(sketch.targets[i]?.path),
      isInBracket: slot.source.cycle !== undefined,
    }))
  const lanes = grid.all.map((nodes, i) => ({ nodes, y: grid.y(2 * i) }))
  return {
    sketch,
    drawn,
    lanes,
    from: scroll?.from ?? moment.range?.first ?? 0,
    isToScale: axis !== undefined,
  }
}

const contains = ({ x, y, scale, sketch }: Panel, [px, py]: Point): boolean =>
  px >= x && py >= y && px <= x + sketch.width * scale && py <= y + sketch.height * scale

function panelsOf(run: PictureRun, pan = 0): Panel[] {
  const scale = scaleFor(SIZE)
  return sceneOf(
    [run],
    undefined,
    { width: SIZE.width / scale, height: SIZE.height / scale },
    { zoom: 1, pan },
  )
}

export function drawingOf(
  document: ScenarioDocument,
  { model }: ExplainedRun,
  { picture, causes }: Pick<ExplanationStep, 'picture' | 'causes'>,
): Drawing {
  const plots = cachedPlots(document, picture.figures)
  const run = { model, cursor: picture.to, step: picture, plots }
  const panels = panelsOf(run)
  const sketchCalled = (name: string): Sketch | undefined =>
    panels.find((each) => each.name === name)?.sketch
  const sequence = sketchCalled(DIAGRAM)
  const shown = withSubject(applySummaries(model, picture.show), picture.show)
  const end = model.trace.prefix(picture.to)
  const figures = (picture.figures?.length ? picture.figures : [model.defaultFigure]).flatMap(
    (name) => {
      const source = model.figures.get(name)
      const at = (prefix: number) =>
        source(
          nowAt(
            prefix,
            prefix === end ? picture.to.time : model.trace.time(Math.max(0, prefix - 1)),
          ),
        )
      const sketch = source && sketchCalled(at(end).title)
      return sketch ? { sketch, at } : []
    },
  )
  const numbers = placeCauses(
    panels,
    causes.filter(({ at }) => at < end),
    model,
    picture,
  ).map(({ cause, at }) => {
    const { x, y, scale, sketch } = panels.findLast((panel) => contains(panel, at)) ?? panels[0]
    return { number: cause.number, sketch, at: [(at[0] - x) / scale, (at[1] - y) / scale] as const }
  })
  const moment = momentOf({ ...run, model: shown }, picture)
  const views = sequence ? [diagramOf(moment, sequence)] : []
  for (;;) {
    const button = views.at(-1)?.sketch.targets.find(({ label }) => label === '‹ Earlier')
    if (!button) break
    const { sketch } = panelsOf(run, button.pan).find(({ name }) => name === DIAGRAM)
    views.push(diagramOf(moment, sketch, button.pan / PAN_PER_ITEM))
  }
  // Only an author's outcome or step may leave machines or messages out.
  const isChosen = [
    ...(document.outcomes ?? []),
    ...document.story,
    ...document.predictions.map(({ reveal }) => reveal),
    document.takeaway?.picture,
  ].some((each) =>
    ['machines', 'lanes', 'messages', 'topic'].some(
      (key) => each?.show?.[key]?.[0] && each.show[key][0] === picture.show?.[key]?.[0],
    ),
  )
  const whole = withDecidedMessages(applySummaries(model, picture.show))
  const items = (isChosen || !picture.show?.additions ? shown : whole).unfolded.all
  return { panels, views, items, isChosen, figures, numbers }
}
