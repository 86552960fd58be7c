/** Work is charged before it is done: a few lines can ask for more time or memory than there is. */
import { MakefileError, NOWHERE, type Place } from './makefile-error.ts'

export const TEXT_MAX = 2_000_000

const LIMITS = {
  input: [TEXT_MAX, 'has more than 2 million characters'],
  files: [30_000, 'is too large: more than 30,000 files'],
  prerequisites: [300_000, 'is too large: more than 300,000 prerequisites'],
  definitions: [300_000, 'is too large: more than 300,000 rules and variables'],
  commands: [500_000, 'is too large: its jobs have more than 500,000 recipe lines'],
  reads: [600_000, 'is too large: its recipes read more than 600,000 files'],
  matches: [2_000_000, 'has too many patterns for so many files'],
  characters: [20_000_000, 'expands to too much text'],
  references: [1_000_000, 'expands too many variables'],
} as const

export function growthError(place: Place): MakefileError {
  return new MakefileError(
    place,
    place.line > 0 ? 'its variables grow without end' : LIMITS.characters[1],
  )
}

export class Budget {
  private readonly spent = new Map<string, number>()

  /** `place` is given for the expansion of a line. */
  charge(what: keyof typeof LIMITS, amount: number, place?: Place): void {
    const total = (this.spent.get(what) ?? 0) + amount
    this.spent.set(what, total)
    if (total > LIMITS[what][0])
      throw place ? growthError(place) : new MakefileError(NOWHERE, LIMITS[what][1])
  }
}
