/** A program that a document can run: its name, its arguments and how it starts. */

import { BadInput } from '../../engine/assert.ts'
import type { Program } from '../../engine/program.ts'
import type { Served } from '../../trace/script.ts'
import type { Kernel } from '../kernel.ts'
import type { ArgumentSpec } from './argument-specs.ts'
import type { Pid } from './pid.ts'
import type { Operations } from './user-calls.ts'

type Specs = Readonly<Record<string, ArgumentSpec>>

/** The processes of the document. */
export interface ProcessLookup {
  readonly pidOf: (identity: string) => Pid
  /** The processes that run a program, in the order of the document. */
  readonly running: (program: string) => readonly Pid[]
  /** The names of a process's machine and of the process, for what a user is offered. */
  readonly namesOf: (pid: Pid) => readonly string[]
}

/**
 * The arguments of one process. Each is checked when it is read, so a document may leave out one that
 * its mode does not use. A copy, `{ ...args }`, reads and checks them all.
 */
export type Arguments<Declared extends Specs> = ProcessLookup & {
  readonly [Name in keyof Declared]: ReturnType<Declared[Name]['read']>
}

export interface ProgramDefinition<Declared = Specs, Args = ProcessLookup> {
  readonly name: string
  readonly args: Declared
  /** Names of the processes that it creates while it runs, in an environment of their own. */
  readonly guests?: readonly string[]
  /** Guests whose end it must report to a waiting process. No other process may destroy them. */
  readonly wards?: readonly string[]
  readonly create: (args: Args, self: Pid) => Program
  /** What a user can ask of it, in a scenario that has the parameter `byHand`. */
  readonly operations?: (args: Args, self: Pid) => Operations | undefined
  /** Lets the editor warn of a script's requests that it always refuses. */
  readonly serves?: (args: Args) => Served
  /** Called when its process ends, even if that is before the program's first instruction. */
  readonly onExit?: (args: Args, kernel: Kernel) => void
}

/** Gives `create` the argument types that `args` declares. */
export function defineProgram<Declared extends Specs>(
  definition: ProgramDefinition<Declared, Arguments<Declared>>,
): ProgramDefinition {
  return definition as ProgramDefinition
}

export function bindArguments(
  { name: program, args: specs }: ProgramDefinition,
  given: Readonly<Record<string, unknown>>,
  place: string,
  lookup: ProcessLookup,
): Arguments<Specs> {
  for (const name of Object.keys(given)) {
    if (!(name in specs))
      throw new BadInput(`The program ${program} takes no argument “${name}”.`, place)
  }
  const args = { ...lookup }
  for (const [name, spec] of Object.entries(specs)) {
    const refuse = (requirement: string): never => {
      throw new BadInput(`“${name}” of the program ${program} must ${requirement}.`, place)
    }
    const read = () => {
      const written = given[name] ?? spec.default
      if (written === undefined)
        throw new BadInput(`The program ${program} needs the argument “${name}”.`, place)
      return spec.read(written, refuse, lookup.pidOf)
    }
    let value: unknown
    Object.defineProperty(args, name, { enumerable: true, get: () => (value ??= read()) })
  }
  return args as Arguments<Specs>
}
