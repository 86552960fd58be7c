/** Turns a signal's strips into bands: the stretches of cable that it covers at one instant. */
import { type Strip, stretchAt } from '../strips.ts'
import type { Band } from './stage-model.ts'

export function bandsOf(strips: readonly Strip[], nsPerMetre: number, time: number): Band[] {
  const bands: Band[] = []
  for (const strip of strips) {
    const band = bandOf(strip, nsPerMetre, time)
    const before = bands.at(-1)
    if (!band) continue
    // A signal stays one band after it passes a repeater or the position of a partition.
    if (before?.far === band.near && before.jam === band.jam && before.towards === band.towards)
      bands[bands.length - 1] = { ...before, far: band.far, front: band.front }
    else bands.push(band)
  }
  return bands
}

function bandOf(strip: Strip, nsPerMetre: number, time: number): Band | undefined {
  const stretch = stretchAt(strip, nsPerMetre, time)
  if (!stretch) return undefined
  const { source, towards, jam } = strip
  const [near, far] = stretch
  return {
    near,
    far,
    towards,
    front: strip.front && far !== source + towards * strip.far,
    tail: strip.tail && near !== source + towards * strip.near,
    jam,
  }
}
