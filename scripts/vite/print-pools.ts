/** Prints each lesson's pool of practice questions as JSON. */

import { poolOf } from '../../src/many-runs/practice/pool.ts'
import type { Pool } from '../../src/scenario/document/story/practice.ts'
import { entries } from '../../src/scenario/registry/catalogue.ts'

export type Pools = Record<string, Pool>

const pools: Pools = {}
for (const { document, practice } of entries)
  if (practice) pools[document.id] = await poolOf(document, practice)

process.stdout.write(JSON.stringify(pools))
