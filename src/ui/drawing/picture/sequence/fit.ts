/** Compresses or stretches a selection of items until it fills the width. */

import { clamp } from '../../../../base/arithmetic.ts'
import type { Grid, Spacing, Style } from './grid.ts'
import { entriesOf, type Selection, type Sharing } from './groups.ts'
import { settleLabels } from './labels.ts'
import { spaceByOrder } from './spacing.ts'

export interface Density extends Style {
  readonly sharing?: Sharing
  /** Its type is known to fit, so a narrow diagram does not reduce it. */
  readonly isMeasured?: boolean
}

export const ROOMY: Density = { size: 14, slant: 26 }
/** For the compact rows of a session. */
export const LARGE: Density = { size: 16, slant: 18 }
/** What came before a step is added only while everything is this far apart. */
export const AMPLE: Density = { size: 16, slant: 50, hasShortWrites: true }
export const TIGHT: Density = { size: 12, slant: 12 }
/** From the most legible. */
export const PLAIN: readonly Density[] = [{ size: 16, slant: 26 }, { size: 14, slant: 16 }, TIGHT]
export const COMPRESSED: readonly Density[] = [
  ...PLAIN.slice(0, 2),
  { size: 14, slant: 14, wraps: true },
  { size: 13, slant: 12 },
  { size: 13, slant: 12, wraps: true },
  { size: 14, slant: 14, wraps: true, sharing: 'callers' },
  { size: 12, slant: 10, wraps: true },
  { size: 12, slant: 10, wraps: true, sharing: 'callers' },
  { size: 12, slant: 10, wraps: true, sharing: 'labels' },
]
export const FLOOR: Density = { size: 11, slant: 8, wraps: true, sharing: 'labels' }

const TYPE_SIZES = [16, 15, 14, 13, 12]
const WIDEST_SLANT = 360
/** Below this width, labels are small. */
export const NARROW_GRID = 400

export function space(selection: Selection, grid: Grid, density: Density): Spacing {
  const { pitch, width } = grid
  const [small, medium] = grid.isCompact ? [24, 28] : [42, 54]
  const isNarrow = width < NARROW_GRID && !grid.isUpright && !density.isMeasured
  // A label is 5 px higher than its type, and the bars take half of the pitch.
  const least = density.isMeasured ? clamp(Math.floor(pitch / 2) - 5, 12, 14) : 12
  const largest = isNarrow ? 12 : pitch < small ? least : pitch < medium ? 14 : 16
  const size = Math.min(density.size, largest)
  const wraps = density.wraps === true && pitch >= 4 * size + 12
  const entries = entriesOf(selection, density.sharing ?? 'neighbours', grid)
  return spaceByOrder(entries, selection, grid, { ...density, size, wraps })
}

export const fitsIn = (selection: Selection, grid: Grid, density: Density): boolean =>
  space(selection, grid, density).width <= grid.width

/** Spare width goes first to larger type, on two lines if necessary, then to rings and signs, and only then to the gaps. */
export function fillSpareWidth(selection: Selection, grid: Grid, density: Density): Density {
  // Between the compact rows of a session, the slant is what keeps the labels off the bars.
  if (grid.isCompact) return widenGaps(selection, grid, density)
  const { textSize } = space(selection, grid, density)
  const slant = Math.min(density.slant, TIGHT.slant)
  const fits = (each: Density): boolean => fitsIn(selection, grid, each)
  const usual = { ...density, size: textSize, isMeasured: true }
  const larger = TYPE_SIZES.filter((size) => size > textSize)
    .flatMap((size) => [false, true].map((wraps) => ({ ...usual, size, slant, wraps })))
    .find((each) => space(selection, grid, each).textSize === each.size && fits(each))
  const legible = larger ?? usual
  const clear = { ...legible, slant, keepsClear: true }
  return widenGaps(selection, grid, fits(clear) ? clear : legible)
}

/** The same density with the widest gaps that fit. */
export function widenGaps(selection: Selection, grid: Grid, density: Density): Density {
  let [slant, tooWide] = [density.slant, WIDEST_SLANT]
  for (let i = 0; i < 8; i++) {
    const middle = (slant + tooWide) / 2
    if (fitsIn(selection, grid, { ...density, slant: middle })) slant = middle
    else tooWide = middle
  }
  return { ...density, slant }
}

export function settleSpacing(selection: Selection, grid: Grid, density: Density): Spacing {
  const spacing = space(selection, grid, density)
  const { top, bottom } = grid
  const bands = spacing.waits?.map(({ x, width }) => ({ x, y: top, width, height: bottom - top }))
  settleLabels(spacing.slots, { ...grid, reserved: [...(grid.reserved ?? []), ...(bands ?? [])] })
  return spacing
}
