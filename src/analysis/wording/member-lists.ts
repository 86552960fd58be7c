/** Lists of machines that are short enough for a bar, and still name every one. */

import { count } from './numbers.ts'

const NAMES_LISTED = 6

/** Such as `M1–M3, M5`. */
export function withRanges(names: readonly string[]): string {
  const runs: string[][] = []
  for (const name of names) {
    const run = runs.at(-1)
    if (run?.at(-1)?.replace(/\d+$/, (number) => `${Number(number) + 1}`) === name) run.push(name)
    else runs.push([name])
  }
  return runs.flatMap((run) => (run.length > 2 ? `${run[0]}–${run.at(-1)}` : run)).join(', ')
}

export const memberList = (names: readonly string[]): string =>
  names.length > NAMES_LISTED ? withRanges(names) : names.join(', ')

/** It only counts a long list. */
export const listOf = (names: readonly string[]): string =>
  names.length > NAMES_LISTED ? count(names.length, 'machine') : names.join(', ')

/** `B joins` or `B, C join`, and no clause about nobody. */
export const clauseAbout = (
  names: readonly string[],
  singular: string,
  plural: string,
): string[] =>
  names.length === 0 ? [] : [`${withRanges(names)} ${names.length > 1 ? plural : singular}`]

/** The sides of a partition, each of which is a list of names. */
export function betweenSides(sides: readonly string[]): string {
  const [one, other] = sides
  return sides.length > 2
    ? `between these sides: ${sides.join('; ')}`
    : `between ${one} on one side and ${other} on the other`
}
