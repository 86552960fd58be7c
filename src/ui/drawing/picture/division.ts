/** Divides a run's part of the picture among its figures and its sequence diagram. */

import type { Figure } from '../../../analysis/lesson/figure.ts'
import { sum } from '../../../base/arithmetic.ts'
import { fitFigure } from './figures/figure.ts'
import { legibleRulesHeight } from './figures/rules.ts'
import type { Moment } from './moment.ts'
import { isSpacious } from './sequence/layout.ts'
import type { Box } from './sketch.ts'

/** Null stands for the sequence diagram. */
export type Figures = readonly (Figure | null)[]

export interface Shown {
  readonly moment: Moment
  /** As they are at the end of the step, so that panels keep their widths during playback. */
  readonly finalFigures: Figures
}

/** Below this width, figures are stacked. */
const NARROW = 560
/** The sequence diagram gets more of the width than a figure beside it, unless it needs less. */
const DIAGRAM_WEIGHTS = [1.9, 1.4, 1]
/** It also gets more of the height, so that its machines need not share lanes. */
const STACKED_DIAGRAM_WEIGHT = 1.3
/** Of the first of two figures. */
const FIGURE_WEIGHTS = [1, 1.2, 1 / 1.2, 1.45, 1 / 1.45]
/** A figure at this scale takes no width from its neighbour. */
const LARGE_ENOUGH = 1.5
const LEGIBLE = 0.8

function sideBySide(box: Box, weights: readonly number[]): Box[] {
  const unit = box.width / sum(weights)
  let x = box.x
  return weights.map((weight) => {
    x += unit * weight
    return { ...box, x: x - unit * weight, width: unit * weight }
  })
}

/** In a run by hand without cards, the first of two figures is the stage, and so its half never changes. */
export function halvesOf(box: Box, extra: number): Box[] {
  if (box.width >= NARROW) return sideBySide(box, [1, 1])
  const height = (box.height - extra) / 2
  return [
    { ...box, height },
    { ...box, y: box.y + height, height: box.height - height },
  ]
}

/** The scale of the smallest figure, or 0 if a diagram would be crowded. */
function legibility(parts: readonly Box[], runs: readonly Shown[], isUsual: boolean): number {
  const scales = runs.flatMap(({ moment, finalFigures }) =>
    parts.map((part, i) => {
      const figure = finalFigures[i]
      if (figure) return fitFigure(moment, figure, part, 1, LARGE_ENOUGH).scale
      return isUsual || isSpacious(moment, part) ? LARGE_ENOUGH : 0
    }),
  )
  return Math.min(...scales)
}

/**
 * In an experiment, a figure is the stage above or beside the history, wherever it is larger. Undefined if it would be
 * cut short in both places; the machines are then the stage.
 */
export function figureAsStage(
  box: Box,
  { moment, finalFigures: [figure] }: Shown,
): Box[] | undefined {
  if (!figure) return undefined
  const height = box.height / 2
  const stacked = [
    { ...box, height },
    { ...box, y: box.y + height, height },
  ]
  const choices = [stacked, ...(box.width < NARROW ? [] : [sideBySide(box, [1, 1.2])])]
  const scales = choices.map(([part = box]) => {
    const { sketch, scale } = fitFigure(moment, figure, part, LEGIBLE, 1.1)
    return sketch.isPartial || sketch.isTruncated || sketch.problems.length > 0 ? 0 : scale
  })
  const largest = Math.max(...scales)
  return largest >= LEGIBLE ? choices[scales.indexOf(largest)] : undefined
}

/** The divisions in which the rules are legible, or else the one that comes nearest. All of them if no rules are shown. */
function withRoomForRules(divisions: readonly Box[][], { moment, finalFigures }: Shown): Box[][] {
  const place = finalFigures.findIndex((figure) => figure?.type === 'rules')
  const lacking = divisions.map(({ [place]: part }) =>
    part ? Math.max(0, legibleRulesHeight(moment, part.width) - part.height) : 0,
  )
  return divisions.filter((_, i) => lacking[i] === Math.min(...lacking))
}

/** Compared runs with the same kinds of figures are divided alike. */
export function divide(box: Box, own: Shown, other: Shown | undefined): Box[] {
  const figures = own.finalFigures
  if (box.width < NARROW && box.height > box.width * 0.6) {
    const weights = figures.map((figure) => (figure ? 1 : STACKED_DIAGRAM_WEIGHT))
    return sideBySide({ ...box, x: box.y, width: box.height }, weights).map(({ x, width }) => ({
      ...box,
      y: x,
      height: width,
    }))
  }
  const choices = figures.includes(null)
    ? DIAGRAM_WEIGHTS.map((weight) => figures.map((figure) => (figure ? 1 : weight)))
    : FIGURE_WEIGHTS.map((weight) => figures.map((_, i) => (i === 0 ? weight : 1)))
  const divisions = choices.map((weights) => sideBySide(box, weights))
  const [usual = [], ...others] = withRoomForRules(divisions, own)
  if (figures.length !== 2) return usual
  const kinds = ({ finalFigures }: Shown): string => finalFigures.map((each) => each?.type).join()
  const runs = other && kinds(other) === kinds(own) ? [own, other] : [own]
  let best = { parts: usual, scale: legibility(usual, runs, true) }
  for (const parts of others) {
    if (best.scale >= LARGE_ENOUGH) break
    const scale = legibility(parts, runs, false)
    if (scale > best.scale) best = { parts, scale }
  }
  return best.parts
}
