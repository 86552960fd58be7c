/** A workstation's name server, terminal, keyboard and owner. */
import type { Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import {
  Compute,
  Delay,
  Emit,
  GetTime,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  Show,
  TURN_NS,
} from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { fileOf, userOf } from './context.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

export function* homeNames(user: number): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    const file = fileOf(user, request.value)
    yield* Emit(Kind.nameResolved, null, { process: from }, file)
    yield* Reply(message(Result.ok, file), from)
  }
}

/** Displays lines and forwards an interrupt to the foreground program's host. */
export function* terminal(): Program {
  let manager: Pid = NO_PROCESS
  let program: Pid = NO_PROCESS
  for (;;) {
    const { from, message: request } = yield* Receive()
    const { code, value, text } = request
    if (code === Request.foreground) {
      program = (value >>> 0) as Pid
      manager = Number(text) as Pid
    } else if (code === Request.showLine) {
      yield* Emit(Kind.lineShown, null, { process: from }, text)
      yield* Show('screen', text)
    } else if (code === Request.interrupt && program !== NO_PROCESS) {
      yield* Send(manager, message(Request.kill, program))
    }
    yield* Reply(message(Result.ok), from)
  }
}

export function* keyboard(screen: Pid, afterNs: number): Program {
  if (afterNs <= 0) return
  yield* Delay(afterNs)
  yield* Send(screen, message(Request.interrupt))
}

export function* homeOwner(fromNs: number, untilNs: number): Program {
  if (untilNs <= fromNs) return
  yield* Delay(fromNs)
  while ((yield* GetTime()) < untilNs) yield* Compute(TURN_NS)
}

export const homeNamesProgram: ProgramDefinition = {
  name: 'home-names',
  args: { homes: { type: 'processes', says: 'all name servers, in user order' } },
  create: (args, self) => homeNames(userOf(self, args.processes('homes'))),
}
export const terminalProgram: ProgramDefinition = {
  name: 'terminal',
  args: {},
  create: () => terminal(),
}
export const keyboardProgram: ProgramDefinition = {
  name: 'keyboard',
  args: {
    screens: { type: 'processes', says: 'all terminals' },
    afterMs: { type: 'number', default: 0, says: 'when the interrupt is pressed, ms; 0: never' },
  },
  create: (args, self) =>
    keyboard(
      beside(self, args.processes('screens'))[0] as Pid,
      Math.round(args.number('afterMs') * 1e6),
    ),
}
export const homeOwnerProgram: ProgramDefinition = {
  name: 'home-owner',
  args: {
    fromMs: { type: 'number', default: 0, says: 'when the owner begins to work, ms' },
    untilMs: { type: 'number', default: 0, says: 'when the owner stops, ms' },
  },
  create: (args) =>
    homeOwner(Math.round(args.number('fromMs') * 1e6), Math.round(args.number('untilMs') * 1e6)),
}
