/** The position of a partition in a record's two integers, because taps may be less than a metre apart. */
const MICROMETRES = 1e6

/** The nearest metre, and the micrometres beyond it (negative if before it). */
export function partitionPlace(metre: number): readonly [metre: number, micrometres: number] {
  const whole = Math.round(metre)
  return [whole, Math.round((metre - whole) * MICROMETRES)]
}

/** The position, in metres along the cable, of a `cableCut` or `cableHealed` record. */
export function partitionMetre(record: {
  readonly metre: number
  readonly micrometres: number
}): number {
  return (record.metre * MICROMETRES + record.micrometres) / MICROMETRES
}
