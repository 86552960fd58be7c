import type { Mutation } from '../document/library-entry.ts'
import { entries } from './catalogue.ts'

export interface Mutant extends Mutation {
  readonly scenario: string
}

export const MUTANTS: readonly Mutant[] = entries.flatMap(({ document, mutants }) =>
  mutants.map((mutant) => ({ scenario: document.id, ...mutant })),
)

/** Each mutant must be caught within this many seeds. */
export const SEEDS_TO_CATCH = 1000
