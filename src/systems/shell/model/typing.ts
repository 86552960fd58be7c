/** A user who types to programs on other hosts: through a terminal server, a login circuit, or with remotely drawn bitmaps. */

import {
  Allocate,
  type Arguments,
  arg,
  Because,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  MoveTo,
  message,
  NO_PROCESS,
  NS_PER_MS,
  type Pid,
  type Program,
  type ProgramDefinition,
  Receive,
  Reply,
  Result,
  type Segment,
  Send,
  type Step,
  type TypedLine,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import { Rpc, replyOk } from './rpc.ts'

const STYLE = arg.oneOf(['server', 'circuit', 'bitmap'], 'how input reaches the programs')
const SCREEN = arg.number('bitmap sent per update, Kbit', 16)
const bitmapBytes = (
  args: Arguments<{ style: typeof STYLE; screenKbit: typeof SCREEN }>,
): number => (args.style === 'bitmap' ? Math.round(args.screenKbit * 128) : 0)

interface Typing {
  readonly style: 'server' | 'circuit' | 'bitmap'
  readonly terminal: Pid
  readonly login: Pid
  readonly applications: readonly Pid[]
  readonly lines: readonly string[]
  readonly keyNs: number
  readonly movesPerKey: number
  readonly switchesMidLine: boolean
  readonly screenBytes: number
}

/** An empty key is a movement of the mouse. True once it has been echoed. */
function* sendKey(typing: Typing, rpc: Rpc, screen: Segment, to: Pid, key: string): Step<boolean> {
  if (typing.style === 'server')
    return (yield* rpc.call(typing.terminal, Request.keyInput, { command: 0, text: key })).ok
  const grant =
    screen.length > 0
      ? ({ rights: 'write', start: screen.start, length: screen.length } as const)
      : null
  const { message: echo } = yield* Send(
    typing.style === 'circuit' ? typing.login : to,
    message(Request.keyInput, to, key, grant),
  )
  return echo?.code === Result.ok
}

function* typist(typing: Typing): Program {
  const { applications, lines, keyNs } = typing
  const rpc = yield* Rpc.open(1024)
  const screen = yield* Allocate(typing.screenBytes)
  let dueNs = yield* GetTime()
  let count = 0
  for (const [i, line] of lines.entries()) {
    let process = NO_PROCESS
    let isConnected = true
    for (const [k, key] of [...line, '\n'].entries()) {
      dueNs += keyNs
      yield* Delay(Math.max(0, dueNs - (yield* GetTime())))
      if (k === 0 || (typing.switchesMidLine && i === 0 && k === line.length >> 1)) {
        process = applications[(k === 0 ? i : 1) % applications.length] ?? NO_PROCESS
        if (typing.style === 'server')
          yield* Send(typing.terminal, message(Request.setFocus, process))
        else yield* Emit('focusChanged', { focus: process })
      }
      for (let move = 0; move < typing.movesPerKey; move++)
        isConnected &&= yield* sendKey(typing, rpc, screen, process, '')
      yield* Emit('keyPressed', { keystroke: ++count, key })
      isConnected &&= yield* sendKey(typing, rpc, screen, process, key)
      const micros = Math.round(((yield* GetTime()) - dueNs) / 1000)
      yield* Emit('keyEchoed', {
        latencyUs: isConnected ? micros : -1,
        bytes:
          isConnected && typing.style !== 'server'
            ? (screen.length || 1) * (1 + typing.movesPerKey)
            : 0,
      })
      if (!isConnected)
        yield* Because('loses the line', 'no server buffers the keystrokes that the program misses')
    }
  }
}

function* loginRelay(): Program {
  for (;;) {
    const { from, message: request } = yield* Receive()
    const { message: echo } = yield* Send(request.value as Pid, request)
    yield* Reply(echo ?? message(Result.failed), from)
  }
}

function* consume(supplier: Pid, line: string, reason: string): Program {
  yield* Emit('lineConsumed', { supplier, line })
  yield* Because('reads the line', reason).concludes()
}

function* askForLines(terminal: Pid, asksAgain: boolean): Program {
  const rpc = yield* Rpc.open(2048)
  do {
    const line = yield* rpc.call<TypedLine>(terminal, Request.getLine, '', { replyBytes: 256 })
    if (line.ok)
      yield* consume(
        terminal,
        line.body.text,
        'the terminal server’s reply to its request has arrived with that line',
      )
    else yield* Delay(500 * NS_PER_MS)
  } while (asksAgain)
}

function* echoKeys(screenBytes: number): Program {
  const screen = yield* Allocate(screenBytes)
  for (let line = ''; ;) {
    const request = yield* Receive()
    const { text, grant } = request.message
    if (text === '\n')
      yield* consume(request.from, line, 'each key goes at once to the program with the focus')
    line = text === '\n' ? '' : line + text
    if (grant) yield* MoveTo(request.from, grant.start, screen.start, screen.length)
    yield* replyOk(request, 0, text)
  }
}

export const TYPING_PROGRAMS: readonly ProgramDefinition[] = [
  defineProgram({ name: 'login-relay', args: {}, create: loginRelay }),
  defineProgram({
    name: 'line-reader',
    args: {
      style: STYLE,
      screenKbit: SCREEN,
      terminal: arg.process('the terminal server'),
      asks: arg.oneOf(['always', 'once'], 'whether it asks for further lines', 'always'),
    },
    create: (args) =>
      args.style === 'server'
        ? askForLines(args.terminal, args.asks === 'always')
        : echoKeys(bitmapBytes(args)),
  }),
  defineProgram({
    name: 'line-typist',
    args: {
      style: STYLE,
      screenKbit: SCREEN,
      terminal: arg.process('the terminal server'),
      login: arg.processes('the login relay, if any'),
      applications: arg.processes('the programs, which get one line each in turn'),
      lines: arg.list('what is typed, repeated as needed'),
      count: arg.number('lines in all', 3),
      charsPerSecond: arg.number('typing speed', 8),
      mouseMoves: arg.number('mouse movements before each key', 0),
      handover: arg.oneOf(
        ['between-lines', 'mid-line'],
        'when the user first changes programs',
        'between-lines',
      ),
    },
    create(args) {
      const lines = args.lines.map((line) => String(line).slice(0, 200))
      return typist({
        style: args.style,
        terminal: args.terminal,
        login: args.login[0] ?? NO_PROCESS,
        applications: args.applications,
        lines: Array.from(
          { length: Math.min(1000, args.count) },
          (_, i) => lines[i % lines.length] ?? '',
        ),
        keyNs: Math.round(1e9 / Math.max(1, args.charsPerSecond)),
        movesPerKey: args.mouseMoves,
        switchesMidLine: args.handover === 'mid-line',
        screenBytes: bitmapBytes(args),
      })
    },
  }),
]
