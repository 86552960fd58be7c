/** A workstation's name server, terminal, keyboard and owner. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  GetTime,
  message,
  NO_PROCESS,
  Receive,
  Reply,
  Result,
  Send,
  Show,
  TURN_NS,
} from '../../../simulation/kernel/api.ts'
import { fileOf, userOf } from './context.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

export function* homeNames(user: number): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    const file = fileOf(user, request.value)
    yield* Emit('nameResolved', { client: from, file })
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
      yield* Emit('lineShown', { writer: from, line: text })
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

export const homeNamesProgram = defineProgram({
  name: 'home-names',
  args: { homes: arg.processes('all name servers, in user order') },
  create: (args, self) => homeNames(userOf(self, args.homes)),
})
export const terminalProgram = defineProgram({
  name: 'terminal',
  args: {},
  create: () => terminal(),
})
export const keyboardProgram = defineProgram({
  name: 'keyboard',
  args: {
    screens: arg.processes('all terminals'),
    afterMs: arg.number('when the interrupt is pressed, ms; 0: never', 0),
  },
  create: (args, self) => keyboard(beside(self, args.screens)[0] as Pid, fromMs(args.afterMs)),
})
export const homeOwnerProgram = defineProgram({
  name: 'home-owner',
  args: {
    fromMs: arg.number('when the owner begins to work, ms', 0),
    untilMs: arg.number('when the owner stops, ms', 0),
  },
  create: (args) => homeOwner(fromMs(args.fromMs), fromMs(args.untilMs)),
})
