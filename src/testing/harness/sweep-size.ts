/** Chooses how much of a sweep runs in the two tiers, and which part. `npm run test:full` runs all of it. */
import { TURN } from '../../../scripts/lib/turn.mjs'
import { hashText } from '../../simulation/engine/random.ts'

const isFull = (): boolean => Boolean(process.env.ONE_MACHINE_FULL)
/** Tests that are chosen by name take no sample, because the named one may lie outside it. */
const takesAll = (): boolean => isFull() || Boolean(process.env.ONE_MACHINE_NAMED)

/** A sample of a list has taken every item after so many turns. */
export const TURNS = 5

interface Sizes {
  /** In `npm test` and `npm run test:slow`. It must be enough for the sweep to reach its subject. */
  readonly tiers: number
  readonly full: number
}

/** A sweep's number of seeds, runs or cases. */
export function sweepSize({ tiers, full }: Sizes): number {
  if (!(tiers >= 1 && full >= tiers))
    throw new Error('A sweep needs sizes such as { tiers: 12, full: 60 }, with 1 ≤ tiers ≤ full.')
  return isFull() ? full : tiers
}

/** A prime by which no test divides its seed, so that the remainders by smaller numbers vary. */
const SEED_STRIDE = 13

/**
 * Seeds from all over the range from 1 to `full`, for tests that derive times and choices from the seed. Each turn goes on where
 * the last one stopped, until all have been taken.
 */
export function spreadSeeds(sizes: Sizes, turn = TURN): number[] {
  if (sizes.full % SEED_STRIDE === 0)
    throw new Error(`Seeds cannot be spread over a multiple of ${SEED_STRIDE}.`)
  const length = sweepSize(sizes)
  const first = (turn % Math.ceil(sizes.full / length)) * length
  return Array.from({ length }, (_, i) => 1 + (((first + i) * SEED_STRIDE) % sizes.full))
}

/** Every fifth case of a list, from the one whose turn it is. It wraps around, so that each turn has as many, and at least one. */
export function sweepCases<T>(all: readonly T[], turn = TURN): T[] {
  const first = turn % TURNS
  const length = Math.ceil(all.length / TURNS)
  const places = Array.from({ length }, (_, i) => (first + i * TURNS) % all.length)
  return all.filter((_, i) => isFull() || places.includes(i))
}

/** So many cases at even distances. The first depends on the turn and on the list's name, so that similar lists give different ones. */
export function spreadCases<T>(all: readonly T[], sizes: Sizes, name: string): T[] {
  const length = Math.min(all.length, sweepSize(sizes))
  const first = hashText(name, TURN) >>> 0
  const placeOf = (i: number): number =>
    (first + Math.floor((i * all.length) / length)) % all.length
  return Array.from({ length }, (_, i) => all[placeOf(i)] as T)
}

/** A fifth of a sample. It moves on only after five turns, or it would meet the same fifth of the whole list each time. */
export const sampleOfSample = <T>(sample: readonly T[]): T[] =>
  sweepCases(sample, Math.floor(TURN / TURNS))

/** Like `sweepCases`, for a lesson's own cases or answers, all of which a test takes when it is chosen by name. */
export const sampleOf = <T>(all: readonly T[]): T[] => (takesAll() ? [...all] : sweepCases(all))

/** Any number would do. This one divides the present lessons evenly, and also those with a Sandbox. */
const LESSON_SEED = 2_022_805

/** The lessons of one turn. A lesson's turn depends only on its id, so a new lesson moves no other. */
export const sampleOfLessons = <T extends { readonly id: string }>(
  lessons: readonly T[],
  turn = TURN,
): T[] =>
  lessons.filter(
    ({ id }) => takesAll() || (hashText(id, LESSON_SEED) >>> 0) % TURNS === turn % TURNS,
  )

/** Further sizes or themes of a check, which only `npm run test:full` makes. */
export const onlyInFull = <T>(cases: readonly T[]): readonly T[] => (isFull() ? cases : [])
