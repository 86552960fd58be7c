import { USAGE, USAGE_BY_PURPOSE } from '../../../../simulation/trace/shell-commands.ts'
import { CommandError } from '../syntax.ts'
import { compiler } from './compiler.ts'
import { diff } from './diff.ts'
import { FILE_COMMANDS } from './file-commands.ts'
import { grep } from './grep.ts'
import { group } from './group.ts'
import type { Command } from './io.ts'
import { makeCommand } from './make.ts'
import { PIPE_COMMANDS } from './pipe-commands.ts'
import { SYSTEM_COMMANDS } from './system-commands.ts'
import { TEXT_COMMANDS } from './text-commands.ts'

const COMMAND_LIST = Object.entries(USAGE_BY_PURPOSE).map(
  ([purpose, usages]) => `${purpose}: ${Object.keys(usages).join(' ')}`,
)

const help: Command = {
  *run(io, [name]) {
    if (name === undefined)
      return io.print(
        ...COMMAND_LIST,
        'A > F, A >> F  write, append',
        'A 2> F, 2>&1   redirect errors',
        'A | B          pipeline',
        'A &            background job',
        'A @ P3, A @ *  run on P3, or anywhere',
        'help COMMAND   usage',
      )
    if (!USAGE.has(name)) throw new CommandError(`${name}: no such command`)
    io.print(`${name} ${USAGE.get(name)}`.replace(' :', ':'))
  },
}

/** Programs that any host can run. The shell's own commands are in builtins.ts. */
export const COMMANDS: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...FILE_COMMANDS,
    ...TEXT_COMMANDS,
    ...SYSTEM_COMMANDS,
    ...PIPE_COMMANDS,
    grep,
    group,
    diff,
    cc: compiler,
    make: makeCommand,
    help,
  }),
)
