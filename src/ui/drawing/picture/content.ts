/** Finds the machines and figures that a run's picture shows at its cursor. */
import { withLevel } from '../../../analysis/inside/on-stage.ts'
import { isRunByHand } from '../../../analysis/lesson/by-hand.ts'
import { type Figure, type FigureSource, nowAt } from '../../../analysis/lesson/figure.ts'
import type { LessonModel } from '../../../analysis/lesson/model.ts'
import { positionAt } from '../../../analysis/lesson/position.ts'
import { applySummaries, withSubject } from '../../../analysis/lesson/subject.ts'
import type { Figures, Shown } from './division.ts'
import { withChosenEvent, withHint } from './figures/chosen-event.ts'
import { cacheLayout } from './layout-cache.ts'
import { type Moment, momentOf, type PictureRun, type PictureStep } from './moment.ts'
import type { View } from './scene.ts'
import { isHistoryFolded } from './stage/seating.ts'

const ROOM_AFTER_STEP = 1.5

function figureAt(
  source: FigureSource,
  { model, prefix, time, step, show }: Moment,
  { zoom, pan, event }: View,
  width: number,
): Figure {
  const ask = (prefix: number, time: number, until: number): Figure => {
    const figure = source({ ...nowAt(prefix, time, until), story: show.plan })
    // A run by hand leaves room for what the user does next, which a step does not need.
    if (
      figure.type === 'space-time' &&
      step?.time &&
      isRunByHand(model) &&
      show.mode !== 'sandbox' &&
      !show.history
    )
      return { ...figure, to: Math.min(figure.to, ROOM_AFTER_STEP * until) }
    if (figure.type !== 'events') return figure
    const hinted = isRunByHand(model) && !show.isSaved ? withHint(figure) : figure
    // In a sandbox, an arrow must not give away where its message is going to arrive.
    return withChosenEvent(
      show.mode === 'sandbox' ? { ...hinted, goals: new Map() } : hinted,
      event,
    )
  }
  const figure = ask(prefix, time, Math.max(time, step?.time ?? 0))
  if (!('from' in figure) || (zoom <= 1 && pan === 0)) return figure
  const length = (figure.to - figure.from) / Math.max(1, zoom)
  const to = Math.min(time, Math.max(length, time - (pan / width) * length))
  const earlier = ask(Math.min(prefix, model.trace.firstAt(to + 1)), to, to)
  return 'from' in earlier ? { ...earlier, from: Math.max(earlier.from, to - length), to } : figure
}

/** What one run's picture consists of, before it has a place. */
export interface Content extends Shown, Pick<PictureRun, 'chart'> {
  readonly title: string | undefined
  /** The machines that have a place among the cards. */
  readonly placed: LessonModel | undefined
  /** The machines fill the picture if there is none. */
  readonly figures: Figures
  /** The end of the step, and what tells its figures from others there. */
  readonly end: Moment
  readonly key: unknown
  readonly whole?: PictureStep['whole']
  /** The other run of Compare. If either needs cards, both have them, or their styles would look like a difference. */
  readonly twin?: Content | undefined
}

export function contentOf(
  run: PictureRun,
  given: PictureStep | undefined,
  view: View,
  width: number,
  { grows = false, isTrimmed = false }: Pick<Moment, 'grows' | 'isTrimmed'> = {},
): Content {
  const step = run.step ?? given
  const model = withLevel(
    withSubject(applySummaries(run.model, step?.show), step?.show),
    step?.show?.inside,
  )
  const moment = { ...momentOf({ ...run, model }, step), grows, isTrimmed }
  const names = (step?.figures?.length ? step.figures : [model.defaultFigure]).filter(
    (name) => name !== 'topology' && !(name === 'sequence' && isHistoryFolded(step?.show)),
  )
  const figuresAt = (at: Moment): Figures =>
    names.map((name) => {
      const source = model.figures.get(name)
      return run.plots?.get(name) ?? (source ? figureAt(source, at, view, width) : null)
    })
  const figures = figuresAt(moment)
  const { prefix, time } = step
    ? { prefix: model.trace.prefix(step.until ?? step.to), time: (step.until ?? step.to).time }
    : moment
  const end =
    prefix === moment.prefix && time === moment.time
      ? moment
      : {
          ...moment,
          prefix,
          time,
          position: positionAt(model, step?.until ?? step?.to ?? run.cursor),
        }
  const key = [names, prefix, time, view, [...(run.plots?.values() ?? [])]]
  const finalFigures =
    end === moment ? figures : cacheLayout(moment, { width, height: 0 }, key, () => figuresAt(end))
  const growing = figures.map((figure, i) => {
    const final = finalFigures[i]
    const hasColumns = figure?.type === 'table' || figure?.type === 'slots'
    return hasColumns && final?.type === figure.type ? { ...figure, final } : figure
  })
  const placed = step?.placed && withSubject(run.model, { machines: step.placed })
  return {
    title: run.title,
    chart: run.chart,
    whole: step?.whole,
    placed,
    moment,
    figures: growing,
    finalFigures,
    end,
    key,
  }
}
