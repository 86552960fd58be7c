/** What scripts/lib/command.mjs must know of the library and the systems, to load them on demand. */
import { checkers } from '../../src/scenario/registry/generated/checkers.ts'
import { metrics } from '../../src/scenario/registry/generated/metrics.ts'
import { programs } from '../../src/scenario/registry/generated/programs.ts'

export * as catalogue from '../../src/scenario/registry/catalogue.ts'

export const lists = { programs, checkers, metrics }
