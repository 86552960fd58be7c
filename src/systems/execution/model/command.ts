/** A shell command: runs a program locally, on a named host, or on any idle host (`@ *`). */

import type { Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  logicalHostOf,
  message,
  NO_PROCESS,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Exit } from '../records.ts'
import { CONTEXT_BYTES, type Context, fileOf, Name, userOf, writeContext } from './context.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

interface CommandOptions {
  readonly self: Pid
  /** One program manager, or their group. */
  readonly ask: Pid
  readonly place: keyof typeof COMMAND
  readonly server: Pid
  readonly names: Pid
  readonly terminal: Pid
  readonly user: number
  readonly leftBehind: 'nothing' | 'files' | 'user' | 'names' | 'terminal'
  readonly afterNs: number
}

const COMMAND = {
  here: 'report',
  named: 'report @ G2',
  any: 'report @ *',
}
const ENDS: Readonly<Record<number, string>> = {
  [Exit.well]: 'done',
  [Exit.notAllowed]: 'not allowed',
  [Exit.notLoaded]: 'not loaded',
  [Exit.lostTouch]: 'lost touch',
}

const FAILURES: Readonly<Record<string, string>> = {
  'no machine': 'no offer from an idle host has arrived',
  'no input': 'it cannot open the program’s input at the file server',
  'not loaded': 'the host could not load the program from the file server',
  'no answer': 'its call to the program manager has failed, so the program’s fate is unknown',
  'program lost': 'the program manager has restarted and no longer knows the program',
  interrupted: 'the user has interrupted the program from the terminal',
  'not allowed': 'the program runs as a user who may not open the file',
  'lost touch': 'the program has exited with an error',
}

export function* command(options: CommandOptions): Program {
  const { self, place, terminal, afterNs } = options
  yield* Delay(afterNs)
  yield* Show('command', COMMAND[place])
  const manager = yield* choose(options)
  if (manager === NO_PROCESS) return yield* report('no machine')
  yield* Emit('hostChosen', { manager, program: logicalHostOf(self) })
  const context = yield* contextOf(options)
  if (context === null) return yield* report('no input')
  const block = yield* Allocate(CONTEXT_BYTES)
  writeContext(block.bytes, context, options.leftBehind)
  const grant = { rights: 'read', start: block.start, length: block.length } as const
  const run = message(Request.runThere, 0, String(context.user), grant)
  const begun = yield* Send(manager, run)
  if (begun.message?.code !== Result.ok)
    return yield* report(begun.message ? 'not loaded' : 'no answer')
  const program = begun.message.value
  yield* Send(terminal, message(Request.foreground, program, String(manager)))
  const ended = yield* Send(manager, message(Request.waitForEnd, program))
  yield* Send(terminal, message(Request.foreground, NO_PROCESS, '0'))
  if (!ended.message) return yield* report('no answer')
  // A manager that has rebooted no longer knows the program.
  if (ended.message.code === Result.refused) return yield* report('program lost')
  const killed = ended.message.code === Result.killed
  yield* report(killed ? 'interrupted' : (ENDS[ended.message.value] ?? 'ended'))
}

function* report(outcome: string): Step {
  const failure = FAILURES[outcome]
  if (failure) yield* Because('reports a failure', failure, outcome)
  yield* Show('outcome', outcome)
}

function* choose({ place, ask }: CommandOptions): Step<Pid> {
  if (place !== 'any') return ask
  const answer = yield* Send(ask, message(Request.whoIsWilling))
  return answer.from
}

/** Opens standard input. Null on failure: the program must not fall back on another user's input. */
function* contextOf({ server, names, terminal, user }: CommandOptions): Step<Context | null> {
  const opened = yield* Send(
    server,
    message(Request.openFor, fileOf(user, Name.input), String(user)),
  )
  if (opened.message?.code !== Result.ok) return null
  return { names, terminal, user, input: opened.message.value }
}

export const commandProgram = defineProgram({
  name: 'command',
  args: {
    place: arg.keyOf(COMMAND, 'locally, on a named host, or on any idle host'),
    group: arg.process('the group of all program managers'),
    managers: arg.processes('all program managers'),
    server: arg.process('the file server'),
    names: arg.processes('all name servers, in user order'),
    screens: arg.processes('all terminals'),
    leftBehind: arg.oneOf(
      ['nothing', 'names', 'terminal', 'files', 'user'],
      'the part of the environment that is not passed',
      'nothing',
    ),
    afterMs: arg.number('when the command is given, ms', 50),
  },
  create: (args, self) => {
    const place = args.place
    const managers = args.managers
    const here = beside(self, managers)[0] as Pid
    return command({
      self,
      place,
      ask: place === 'any' ? args.group : place === 'here' ? here : managerNamed(managers),
      server: args.server,
      names: beside(self, args.names)[0] as Pid,
      terminal: beside(self, args.screens)[0] as Pid,
      user: userOf(self, args.names),
      leftBehind: args.leftBehind,
      afterNs: fromMs(args.afterMs),
    })
  },
})

/** G2's: the third machine, after the user's own and G1. */
function managerNamed(managers: readonly Pid[]): Pid {
  return managers[2] ?? (managers[0] as Pid)
}
