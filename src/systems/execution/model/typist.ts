/** A user's typing, whose echo shows how responsive a workstation is. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  message,
  NO_PROCESS,
  Random,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { beside } from './machine-owner.ts'
import { Request } from './protocol.ts'

const EDITOR_NS = 2_000_000
const WINDOW_NS = 3_000_000
const BETWEEN_KEYS_NS = 2_000_000_000

/** A key goes to the editor, which has the window manager draw it. */
export function* typist(editor: Pid): Program {
  for (;;) {
    yield* Delay(BETWEEN_KEYS_NS / 2 + (yield* Random(BETWEEN_KEYS_NS / 2)))
    const typed = yield* GetTime()
    yield* Send(editor, message(Request.other))
    const durationMs = Math.round(((yield* GetTime()) - typed) / 1e3)
    yield* Emit('keystrokeEchoed', { latencyUs: durationMs })
  }
}

export function* echoer(computeNs: number, next: Pid): Program {
  for (;;) {
    const { from } = yield* Receive()
    yield* Compute(computeNs)
    if (next !== NO_PROCESS) yield* Send(next, message(Request.other))
    yield* Reply(message(Result.ok), from)
  }
}

export const typistProgram = defineProgram({
  name: 'typist',
  args: { editors: arg.processes('all editors') },
  create: (args, self) => typist(beside(self, args.editors)[0] as Pid),
})

export const screenEditorProgram = defineProgram({
  name: 'screen-editor',
  args: { windows: arg.processes('all window managers') },
  create: (args, self) => echoer(EDITOR_NS, beside(self, args.windows)[0] as Pid),
})

export const windowManagerProgram = defineProgram({
  name: 'window-manager',
  args: {},
  create: () => echoer(WINDOW_NS, NO_PROCESS),
})
