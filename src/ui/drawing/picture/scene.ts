/** Divides the picture among its runs. A pure function of its arguments. */

import { shortTime } from '../../../analysis/wording/numbers.ts'
import { clamp, sum } from '../../../base/arithmetic.ts'
import { type Content, contentOf } from './content.ts'
import { onSharedAxes } from './figures/shared-axes.ts'
import { highlightLabels } from './label-highlights.ts'
import { heightOf } from './machines/sections.ts'
import { cardsOf, DIAGRAM_CHROME } from './machines-room.ts'
import { type PictureRun, type PictureStep, withBeside } from './moment.ts'
import { panelsOf, TITLE } from './panels.ts'
import { itemsBehind } from './sequence/history.ts'
import { LANE_PITCH } from './sequence/lanes.ts'
import type { Sketch } from './sketch.ts'

export interface Size {
  readonly width: number
  readonly height: number
}

export interface PictureSize extends Size {
  /** The part of the height that a phone or a scenario adds for the figures alone. It is negative if they need less than their share. */
  readonly extra?: number
  /** The height was chosen for the contents, so whatever is too wide may continue below. */
  readonly grows?: boolean
  /** For each run, how much lower its figures are than in an equal share of the picture. */
  readonly trims?: readonly number[]
}

/** How the user has zoomed, and panned into the past (px). */
export interface View {
  readonly zoom: number
  readonly pan: number
  /** The event of a figure that the user has chosen. */
  readonly event?: string | undefined
  /** A trial of the machines' height draws nothing below them. */
  readonly omitsFigures?: boolean
}
export const AT_REST: View = { zoom: 1, pan: 0 }

export interface Panel {
  readonly name: string
  readonly comparedRun: 1 | 2
  readonly x: number
  readonly y: number
  readonly scale: number
  readonly sketch: Sketch
  /** It belongs to a phone's picture. */
  readonly isNarrow?: boolean | undefined
}

/** Text grows with the picture and shrinks only a little. */
export function scaleFor({ width, height, extra = 0 }: PictureSize): number {
  return clamp(Math.min(width / 840, (height - extra) / 600), 0.9, 3)
}

/** Stacked runs are easier to compare; side by side leaves room for every lane and row. */
function fitsStacked(content: Content, width: number, height: number): boolean {
  const machines = heightOf(cardsOf(content, { width, height }))
  return (
    TITLE + machines + DIAGRAM_CHROME + LANE_PITCH * content.moment.model.lanes.length <= height
  )
}

/** Each run of Compare stops at its own event. One that stops sooner must not seem to lack what comes later in both. */
export const titleUpTo = (
  title: string | undefined,
  end: number,
  otherEnd = end,
): string | undefined => (title && end !== otherEnd ? `${title} · up to ${shortTime(end)}` : title)

export function sceneOf(
  runs: readonly PictureRun[],
  step: PictureStep | undefined,
  { width, height, extra = 0, grows, trims = [] }: PictureSize,
  view = AT_REST,
): Panel[] {
  const contents = withBeside(runs).map((run, i) =>
    contentOf(run, step, view, width, { grows, isTrimmed: !!trims[i] }),
  )
  const duration = Math.max(
    ...contents.map(({ moment: { range } }) => (range ? range.to - range.from : 0)),
  )
  const place = runs[1]?.step?.place
  const isStacked =
    runs.length === 1 ||
    width < 700 ||
    (place
      ? place === 'below'
      : contents.every((each) => fitsStacked(each, width, height / runs.length)))
  const share = (height + sum(trims)) / runs.length
  return runs.flatMap((run, i) => {
    const content = contents[i] as Content
    const other = runs.length > 1 ? contents[1 - i] : undefined
    const [trim, y] = [trims[i] ?? 0, i * share - sum(trims.slice(0, i))]
    const box = isStacked
      ? { x: 0, y, width, height: share - trim, extra: extra / runs.length - trim }
      : { x: (i * width) / runs.length, y: 0, width: width / runs.length, height, extra }
    const moment =
      (other || (run.beside && content.moment.show.axis === 'time')) && duration > 0
        ? { ...content.moment, duration, peer: contents[1 - i]?.moment }
        : content.moment
    const figures = content.figures.map((each, n) =>
      onSharedAxes(each, contents[1 - i]?.figures[n]),
    )
    const twin = runs[1]?.isReadOnly ? undefined : other
    const panels = panelsOf(
      {
        ...content,
        title: content.whole
          ? content.title
          : titleUpTo(content.title, content.end.time, twin?.end.time),
        moment: { ...moment, behind: itemsBehind(moment, contents[1 - i]?.moment) },
        figures,
        twin,
      },
      other,
      box,
      i === 0 ? 1 : 2,
      view,
    )
    highlightLabels(
      panels.map(({ sketch }) => sketch),
      run,
      run.step ?? step,
    )
    return panels
  })
}
