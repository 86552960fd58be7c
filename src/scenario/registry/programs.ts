/** Every program that a document may cast, by name. */

import type { ProgramDefinition } from '../../simulation/kernel/process/program-definition.ts'
import { programs } from './generated/programs.ts'

const all: readonly ProgramDefinition[] = Object.values(programs).flat()

export const PROGRAMS: ReadonlyMap<string, ProgramDefinition> = new Map(
  all.map((part) => [part.name, part]),
)
