/** Prints each lesson's pool of practice questions as JSON. */
import type { Pool } from '../../src/document/story/practice.ts'
import { poolOf } from '../../src/practice/pool.ts'
import { entries } from '../../src/registry/catalogue.ts'

export type Pools = Record<string, Pool>

const pools: Pools = {}
for (const { document, practice } of entries)
  if (practice) pools[document.id] = await poolOf(document, practice)

process.stdout.write(JSON.stringify(pools))
