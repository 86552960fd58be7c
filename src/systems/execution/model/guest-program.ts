/** The guest program: loads itself, receives its environment, and runs unaware of its host. */
import type { Answer, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  Because,
  Compute,
  Emit,
  machineOf,
  message,
  Result,
  Send,
  whyNoReply,
} from '../../../simulation/kernel/api.ts'
import { Exit } from '../records.ts'
import { CONTEXT_BYTES, type Context, Name, readContext } from './context.ts'
import { Request } from './protocol.ts'

export interface GuestOf {
  readonly manager: Pid
  readonly server: Pid
  readonly bytes: number
  /** The host's defaults. */
  readonly hostDefaults: Context
  /** Processor time of one line. */
  readonly lineNs: number
}

export function* guestProgram(guest: GuestOf): Program {
  const { manager, server, bytes, hostDefaults } = guest
  const room = yield* Allocate(bytes)
  const whole = { rights: 'write', start: room.start, length: room.length } as const
  const loaded = yield* Send(server, message(Request.loadProgram, bytes, '', whole))
  if (loaded.message?.code !== Result.ok) return yield* exit(manager, Exit.notLoaded, 0)
  yield* Emit('programLoaded', { bytes })
  const block = yield* Allocate(CONTEXT_BYTES)
  // Read and write access keeps this transfer out of the load-time metric.
  const grant = { rights: 'both', start: block.start, length: block.length } as const
  const started = yield* Send(manager, message(Request.awaitStart, 0, '', grant))
  if (started.message?.code !== Result.ok) return
  const context = readContext(block.bytes, hostDefaults)
  const creator = (started.message.value >>> 0) as Pid
  yield* Emit('programBegun', { client: creator, user: Number(started.message.text) })
  const { why, lines } = yield* report(guest, context)
  yield* exit(manager, why, lines)
}

function* exit(manager: Pid, why: Exit, lines: number): Program {
  yield* Emit('programExited', { status: why, lines })
  yield* Send(manager, message(Request.exited, why))
}

interface Done {
  readonly why: Exit
  readonly lines: number
}

/** Multiplies each input line by the user's rate; writes to the terminal and a file. */
function* report(guest: GuestOf, context: Context): Step<Done> {
  const { server, lineNs } = guest
  const rates = yield* openByName(server, context, Name.rates)
  if (typeof rates !== 'number') return rates
  const into = yield* openByName(server, context, Name.report)
  const rate = yield* Send(server, message(Request.readLine, rates))
  if (typeof into !== 'number') return { why: Exit.lostTouch, lines: 0 }
  if (rate.message?.code !== Result.ok) return yield* loseTouch('its files', server, rate, 0)
  for (let lines = 0; ; lines++) {
    const line = yield* Send(server, message(Request.readLine, context.input))
    if (!line.message || line.message.code === Result.unheardOf)
      return yield* loseTouch('its files', server, line, lines)
    if (line.message.code !== Result.ok) return { why: Exit.well, lines }
    yield* Compute(lineNs)
    const result = line.message.value * rate.message.value
    const text = `${line.message.value} × ${rate.message.value} = ${result}`
    const shown = yield* Send(context.terminal, message(Request.showLine, result, text))
    const written = yield* Send(server, message(Request.writeLine, into, String(result)))
    if (!shown.message) return yield* loseTouch('its terminal', context.terminal, shown, lines)
    if (written.message?.code !== Result.ok)
      return yield* loseTouch('its files', server, written, lines)
  }
}

function* loseTouch(need: string, server: Pid, answer: Answer, lines = 0): Step<Done> {
  const name = machineOf(server)
  yield* Because(
    'ends the program',
    `it needs ${need} on ${name}, but ${answer.message ? `${name} no longer has them open` : whyNoReply(answer, server)}`,
  )
  return { why: Exit.lostTouch, lines }
}

/** Returns a file handle, or the reason to exit. */
function* openByName(server: Pid, { names, user }: Context, name: number): Step<number | Done> {
  const file = yield* Send(names, message(Request.whatIsCalled, name))
  if (!file.message) return yield* loseTouch('its name server', names, file)
  const opened = yield* Send(server, message(Request.openFor, file.message.value, String(user)))
  if (!opened.message) return yield* loseTouch('its files', server, opened)
  return opened.message.code === Result.ok
    ? opened.message.value
    : { why: Exit.notAllowed, lines: 0 }
}
