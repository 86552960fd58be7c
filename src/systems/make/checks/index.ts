import { byMake, type Checker, checkPerInstance } from '../../../simulation/checks/api.ts'
import { madeOnce } from './made-once.ts'
import { makeFinishes } from './make-finishes.ts'
import { nothingOlder } from './nothing-older.ts'
import { prerequisitesFirst } from './prerequisites-first.ts'
import { sameOutput } from './same-output.ts'
import { speedupBounded } from './speedup-bounded.ts'
import { virtualProcessors } from './virtual-processors.ts'

export const checkers: readonly Checker[] = [
  prerequisitesFirst,
  madeOnce,
  virtualProcessors,
  nothingOlder,
  sameOutput,
  speedupBounded,
  makeFinishes,
].map((check) => checkPerInstance(byMake, check))
