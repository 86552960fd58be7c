/** Draws a scenario's whole figure. Only a scenario loads this, so it is passed to the picture with the step. */
import type { FigurePlan } from '../../../analysis/lesson/figure-plan.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { ownOmissions } from '../../../analysis/lesson/own-omissions.ts'
import { scenarioSession } from '../../../analysis/timeline/scenario-session.ts'
import { cached } from '../../../base/cached.ts'
import { LruCache } from '../../../base/lru-cache.ts'
import { drawEnding, withFullNote } from './ending.ts'
import { keptSize, type PictureBox } from './kept-size.ts'
import { sizeBeforeZoom } from './legible-height.ts'
import { type PictureRun, type WholeFigure, withBeside } from './moment.ts'
import { type Panel, type PictureSize, scaleFor, sceneOf } from './scene.ts'
import { keyOfSigns, plannedModel } from './sequence/planned-items.ts'
import { addWholeDiagram } from './sequence/whole-diagram.ts'

const SIZES_KEPT = 16

/** How much higher a picture must be, so that none of its rows shrinks. */
export function lackedHeight(panels: readonly Panel[]): number {
  const isStacked = panels.some(({ comparedRun, x }) => comparedRun === 2 && x === 0)
  return Math.max(0, ...panels.map(({ sketch }) => sketch.lacksHeight)) * (isStacked ? 2 : 1)
}

const sizesOf = cached((_: FigurePlan) => new LruCache<string, PictureSize>(SIZES_KEPT))

function asInSandbox({ beside: _, step, ...run }: PictureRun): PictureRun {
  const { whole: _whole, show: { plan: _plan, ...show } = {}, ...rest } = step ?? { to: run.cursor }
  return { ...run, step: { ...rest, show } }
}

/** The machines have their usual size, and the picture grows below them. */
function sizeOf(runs: readonly PictureRun[], box: PictureBox): PictureSize {
  const plan = runs[0]?.step?.show?.plan
  if (!plan || box.width <= 0 || box.height <= 0) return box
  const key = JSON.stringify([
    box,
    withBeside(runs).map(({ model, cursor, step, title }) => [
      [title, step?.figures, step?.show],
      cursor.time > (step?.show?.plan?.endNs ?? 0) && model.trace.prefix(cursor) >> 4,
    ]),
  ])
  const known = sizesOf(plan).get(key)
  if (known) return known
  const usual = keptSize(runs.map(asInSandbox), { width: box.width, height: box.height })
  const zoom = scaleFor(usual)
  const added = Math.ceil(
    zoom * lackedHeight(sceneOf(runs, undefined, sizeBeforeZoom(usual, zoom))),
  )
  const size = { ...usual, height: usual.height + added, extra: (usual.extra ?? 0) + added }
  sizesOf(plan).set(key, size)
  return size
}

const keyOf = cached((plan: FigurePlan) =>
  cached((model: LessonModel): string =>
    keyOfSigns(plannedModel(plan)(model), model.trace.firstAt(plan.endNs + 1)),
  ),
)

const WHOLE_FIGURE: WholeFigure = {
  sizeOf,
  addDiagram: addWholeDiagram,
  sessionOf: scenarioSession,
  ending({ show: { plan }, model, time, figures }, width, isDiagram) {
    if (!plan) return undefined
    // A system's own figure, such as a ring, chooses what it draws, so the plan's omissions are not its own.
    const omissions =
      figures?.includes('sequence') === false ? ownOmissions(model, figures, plan.endNs) : plan.note
    const scale = isDiagram ? `Not to scale.${keyOf(plan)(model)}` : ''
    return drawEnding(width, withFullNote(plan, time, omissions), { time, ordinal: -1 }, scale)
  },
}

/** The run as its plan has it. `number` is its place among compared runs. */
export function withPlan(run: PictureRun, plan: FigurePlan, number?: number): PictureRun {
  const { step = { to: run.cursor } } = run
  const title = [number && `Run ${number}`, plan.heading].filter(Boolean).join(': ')
  // Side by side, each chart would have half the width.
  const place = step.place ?? 'below'
  return {
    ...run,
    title: title || undefined,
    step: { ...step, place, show: { ...step.show, plan }, whole: WHOLE_FIGURE },
  }
}
