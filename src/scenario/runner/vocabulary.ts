/** What the editor needs to know about this build. The page gets it as data, because it loads no model. */

import type { ArgumentSpec } from '../../simulation/kernel/process/argument-specs.ts'
import type { Known } from '../document/validate/validate.ts'
import { WHOLE } from '../registry/simulation.ts'
import { knownNames } from './known.ts'

export interface Vocabulary {
  readonly known: Known
  /** Each program's arguments. */
  readonly programs: Readonly<Record<string, Readonly<Record<string, Omit<ArgumentSpec, 'read'>>>>>
  /** What each check says. */
  readonly checks: Readonly<Record<string, string>>
}

export function vocabulary(): Vocabulary {
  return {
    known: knownNames(),
    programs: Object.fromEntries([...WHOLE.programs].map(([name, { args }]) => [name, args])),
    checks: Object.fromEntries(Object.entries(WHOLE.checkers).map(([id, { says }]) => [id, says])),
  }
}
