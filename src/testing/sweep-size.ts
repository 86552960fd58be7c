/** Scales a sweep's number of seeds or cases, or a count over them: all in `npm run test:full`, otherwise a fifth. */
export const sweepSize = (all: number): number =>
  process.env.ONE_MACHINE_FULL ? all : Math.ceil(all / 5)

/** The cases of a sweep over a list: all in `npm run test:full`, otherwise every fifth. */
export const sweepCases = <T>(all: readonly T[]): T[] =>
  all.filter((_, i) => process.env.ONE_MACHINE_FULL || i % 5 === 0)

/**
 * The seeds from 1 to `last` in `npm run test:full`, otherwise every seventh. For tests that derive times and choices from
 * the seed: the sample spans the range, and its remainders by 2, 3, 4 and 5 vary.
 */
export const spreadSeeds = (last: number): number[] =>
  Array.from({ length: last }, (_, i) => i + 1).filter(
    (seed) => process.env.ONE_MACHINE_FULL || seed % 7 === 1,
  )

/** Further sizes or themes of a check, which only `npm run test:full` makes. */
export const onlyInFull = <T>(cases: readonly T[]): readonly T[] =>
  process.env.ONE_MACHINE_FULL ? cases : []

/**
 * A fixed fifth of the lessons, or of a lesson's cases or answers; `turn` says which fifth. `npm run test:full` takes all, and so
 * do tests that are chosen by name, because their lesson may lie outside the sample.
 */
export const sampleOf = <T>(all: readonly T[], turn = 0): T[] =>
  all.filter(
    (_, i) => process.env.ONE_MACHINE_FULL || process.env.ONE_MACHINE_NAMED || i % 5 === turn % 5,
  )
