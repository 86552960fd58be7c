/** The guest program: loads itself, receives its environment, and runs unaware of its host. */
import type { Pid, Program, Step } from '../../../kernel/api.ts'
import { Allocate, Compute, Emit, message, Result, Send } from '../../../kernel/api.ts'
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
  if (typeof rates !== 'number') return { why: Exit[rates], lines: 0 }
  const into = yield* openByName(server, context, Name.report)
  const rate = yield* Send(server, message(Request.readLine, rates))
  if (typeof into !== 'number' || rate.message?.code !== Result.ok)
    return { why: Exit.lostTouch, lines: 0 }
  for (let lines = 0; ; lines++) {
    const line = yield* Send(server, message(Request.readLine, context.input))
    if (!line.message || line.message.code === Result.unheardOf)
      return { why: Exit.lostTouch, lines }
    if (line.message.code !== Result.ok) return { why: Exit.well, lines }
    yield* Compute(lineNs)
    const result = line.message.value * rate.message.value
    const text = `${line.message.value} × ${rate.message.value} = ${result}`
    const shown = yield* Send(context.terminal, message(Request.showLine, result, text))
    const written = yield* Send(server, message(Request.writeLine, into, String(result)))
    if (!shown.message || written.message?.code !== Result.ok) return { why: Exit.lostTouch, lines }
  }
}

/** Returns a file handle, or the reason to exit. */
function* openByName(
  server: Pid,
  { names, user }: Context,
  name: number,
): Step<number | 'notAllowed' | 'lostTouch'> {
  const file = yield* Send(names, message(Request.whatIsCalled, name))
  if (!file.message) return 'lostTouch'
  const opened = yield* Send(server, message(Request.openFor, file.message.value, String(user)))
  if (!opened.message) return 'lostTouch'
  return opened.message.code === Result.ok ? opened.message.value : 'notAllowed'
}
