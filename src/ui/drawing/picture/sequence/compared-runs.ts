/** Spaces two compared runs alike, although neither is drawn to scale. */
import { fitsIn, space } from './fit.ts'
import type { Fit } from './rounds.ts'

/** Both runs take the closer of their two spacings, so that the longer run looks longer. */
function withSharedDensity(fit: Fit, other: Fit): Fit {
  const density = {
    ...fit.density,
    size: Math.min(other.density.size, fit.density.size),
    slant: Math.min(other.density.slant, fit.density.slant),
  }
  return fitsIn(fit.selection, fit.grid, density) ? { ...fit, density } : fit
}

const endXOf = ({ selection, grid, density }: Fit): number | undefined =>
  space(selection, grid, density).ticks.find(({ at }) => grid.timeOf(at) === selection.endTime)?.x

/** Runs that end at one instant have its events at one x, so that neither looks longer. */
export function fitBeside(fit: Fit, other: Fit): Fit {
  const shared = withSharedDensity(fit, other)
  if (fit.selection.endTime !== other.selection.endTime) return shared
  const selection = { ...fit.selection, endX: endXOf(withSharedDensity(other, fit)) }
  return fitsIn(selection, fit.grid, shared.density) ? { ...shared, selection } : shared
}
