/** Where a cable is cut, in the two integers of a record: taps may be less than a metre apart. */
const MICROMETRES = 1e6

/** `a`, the nearest metre, and `b`, the micrometres beyond it (negative: before it). */
export function cutPlace(metre: number): readonly [a: number, b: number] {
  const whole = Math.round(metre)
  return [whole, Math.round((metre - whole) * MICROMETRES)]
}

/** m along the cable, of a `cableCut` or `cableHealed` record. */
export function cutMetre({ a, b }: { readonly a: number; readonly b: number }): number {
  return (a * MICROMETRES + b) / MICROMETRES
}
