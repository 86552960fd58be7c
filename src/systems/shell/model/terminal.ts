/** The terminal server: it owns the keyboard and the screen, and programs on any host send it requests. */

import type {
  Arguments,
  Pid,
  Program,
  Received,
  Step,
  TypedLine,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Destroy,
  defineProgram,
  Emit,
  Fork,
  machineOf,
  message,
  NO_PROCESS,
  QueryProcess,
  ReadKeyboard,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { INTERRUPT } from '../../../simulation/trace/terminal.ts'
import { Fences } from './files/fences.ts'
import { Request } from './protocol.ts'
import { type Incoming, Rpc, replyError, replyOk } from './rpc.ts'
import { RunsHere } from './system-calls.ts'

type TerminalOptions = Arguments<typeof SERVER_ARGS>

class Terminal {
  private readonly lines: TypedLine[] = []
  private readonly readers = new Map<Pid, Received>()
  private readonly fences = new Fences(0)
  private partial = ''
  /** NO_PROCESS: any reader. */
  private focus = NO_PROCESS
  private foreground = NO_PROCESS
  private lastReader = NO_PROCESS
  private isInterrupted = false
  /** A check that a remote reader is alive. Another thread waits for it, so that echo continues. */
  private probe: { readonly reader: Received; isAlive?: boolean } | null = null
  /** Takes effect once no probe is under way, so that a line goes to the program that it was typed for. */
  private nextFocus: Pid | null = null
  private readonly self: Pid
  private readonly rpc: Rpc
  private readonly options: TerminalOptions

  constructor(self: Pid, rpc: Rpc, options: TerminalOptions) {
    this.self = self
    this.rpc = rpc
    this.options = options
  }

  *serve(request: Incoming): Step {
    const { code, value } = request.message
    const body = request.body as TypedLine & { program?: string }
    if (yield* this.fences.serve(request)) return
    if (code === Request.getLine) {
      this.readers.set(request.from, request)
      this.lastReader = request.from
      this.foreground = NO_PROCESS
      return yield* Emit('inputAwaited', { reader: request.from })
    }
    if (code === Request.keyInput) yield* this.input(body)
    else if (code === Request.putText && !this.fences.excludes(body.program ?? ''))
      yield* Emit('textShown', { command: body.command, output: body.text })
    else if (code === Request.setFocus) {
      this.nextFocus = (value >>> 0) as Pid
      yield* this.moveFocus()
    } else if (code === Request.foreground) this.foreground = (value >>> 0) as Pid
    // The shell notices that the job's leader is gone, and destroys the rest of its group.
    if (this.isInterrupted && (yield* RunsHere(this.foreground))) yield* Destroy(this.foreground)
    yield* replyOk(request)
  }

  private *input({ command, text }: TypedLine): Step {
    if (text === `${INTERRUPT}\n`) {
      this.isInterrupted = true
      return yield* Emit('textShown', { command, output: text })
    }
    this.partial += text
    if (!text.endsWith('\n')) return
    this.lines.push({ command, text: this.partial.slice(0, -1) })
    this.partial = ''
    // Only a shell's lines are numbered, and a shell runs on this host.
    if (command > 0 && this.lastReader !== NO_PROCESS && !(yield* RunsHere(this.lastReader)))
      yield* Emit('textShown', {
        command,
        output: '[the shell has exited; reboot to restart it]\n',
      })
  }

  private *moveFocus(): Step {
    if (this.probe || this.nextFocus === null) return
    this.focus = this.nextFocus
    this.nextFocus = null
    yield* Emit('focusChanged', { focus: this.focus })
  }

  *deliver(): Step {
    if (this.probe) {
      const { reader, isAlive } = this.probe
      if (isAlive === undefined) return
      this.probe = null
      if (isAlive) yield* this.sendLine(reader)
      else {
        yield* Emit('readerWithdrawn', { reader: reader.from })
        yield* Because(
          'keeps the line',
          `${machineOf(reader.from)}, which asked for it, no longer answers`,
        )
        yield* replyError(reader, 'unreachable')
      }
      yield* this.moveFocus()
    }
    const reader =
      this.focus !== NO_PROCESS && this.options.focus
        ? this.readers.get(this.focus)
        : [...this.readers.values()][0]
    if (this.lines.length === 0 || !reader) return
    this.readers.delete(reader.from)
    if (!this.options.readerCheck || (yield* RunsHere(reader.from)))
      return yield* this.sendLine(reader)
    // A Reply is not acknowledged, so a line sent to a crashed host would be lost.
    const probe: NonNullable<Terminal['probe']> = { reader }
    const { self } = this
    this.probe = probe
    yield* Fork('probe', function* () {
      probe.isAlive = Boolean((yield* QueryProcess(reader.from)).message)
      yield* Send(self, message(Result.ok))
    })
  }

  private *sendLine(reader: Received): Step {
    const line = this.lines.shift() as TypedLine
    this.isInterrupted = false
    yield* Emit('lineDelivered', { reader: reader.from, line: line.text })
    yield* this.rpc.reply(reader, line, line.text)
  }
}

function* keyboardDriver(terminal: Pid): Program {
  const rpc = yield* Rpc.open(2048)
  for (;;) {
    const { command, text } = yield* ReadKeyboard()
    yield* rpc.call(terminal, Request.keyInput, { command, text: `${text}\n` })
  }
}

function* terminalServer(self: Pid, options: TerminalOptions): Program {
  const rpc = yield* Rpc.open()
  const terminal = new Terminal(self, rpc, options)
  yield* Fork('keyboard', () => keyboardDriver(self))
  for (;;) {
    yield* terminal.serve(yield* rpc.receive())
    yield* terminal.deliver()
  }
}

const SERVER_ARGS = {
  focus: arg.flag('whether only the program with the focus gets input', 'on'),
  readerCheck: arg.flag('whether it checks that a remote reader is alive', 'on'),
}

export const terminalProgram = defineProgram({
  name: 'terminal-server',
  args: SERVER_ARGS,
  create: (args, self) => terminalServer(self, { ...args }),
})
