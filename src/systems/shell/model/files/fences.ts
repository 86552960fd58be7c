/**
 * Keeps a program that was given up for lost from changing files later. The process that commits its changes holds
 * the fences: the workstation's coordinator, or the transaction server while a transaction is open. The terminal server
 * has a copy, because a late message would contradict what the user has been told.
 */
import type { Message, Pid, Received, Step } from '../../../../simulation/kernel/api.ts'
import { message, Result, Send } from '../../../../simulation/kernel/api.ts'
import { FileError } from '../../../files/model/file-client.ts'
import { Request } from '../protocol.ts'
import { replyError, replyOk } from '../rpc.ts'
import type { Session } from '../session.ts'

/** What a fenced program had done: one of these, or else it committed and the number is its exit status. */
export const NO_EFFECT = -1
export const UNKNOWN_EFFECT = -2

/** A program's name extends its parent's, so one fence covers all descendants. */
const isWithin = (program: string, ancestor: string): boolean =>
  `${program}.`.startsWith(`${ancestor}.`)

export class Fences {
  private readonly fenced: string[] = []
  private readonly effects = new Map<string, number>()
  private readonly startMs: number

  /** Fences are lost in a crash, so every job from before `startMs` counts as fenced. */
  constructor(startMs: number) {
    this.startMs = startMs
  }

  private isOrphan(program: string): boolean {
    return Number.parseInt(program, 10) < this.startMs
  }

  excludes(program: string): boolean {
    return this.isOrphan(program) || this.fenced.some((each) => isWithin(program, each))
  }

  record(program: string, effect: number): void {
    this.effects.set(program, effect)
  }

  /** False if the request is of another kind. */
  *serve(request: Received): Step<boolean> {
    const { code, text: program } = request.message
    if (code === Request.fence) {
      this.fenced.push(program)
      const isUnknown =
        this.isOrphan(program) || [...this.effects.keys()].some((each) => isWithin(each, program))
      yield* replyOk(request, this.effects.get(program) ?? (isUnknown ? UNKNOWN_EFFECT : NO_EFFECT))
    } else if (code !== Request.announceEffect) return false
    else if (this.excludes(program)) yield* replyError(request, 'fenced')
    else {
      this.record(program, UNKNOWN_EFFECT)
      yield* replyOk(request)
    }
    return true
  }
}

function* ask(session: Session, code: number): Step<Message | null> {
  const holder: Pid =
    session.transactions.length > 0 ? session.transactionServer : session.coordinator
  return (yield* Send(holder, message(code, 0, session.program))).message
}

/** Fences the session's program, and returns what it had done. */
export function* fence(session: Session): Step<number> {
  const reply = yield* ask(session, Request.fence)
  yield* Send(session.terminal, message(Request.fence, 0, session.program))
  return reply?.code === Result.ok ? reply.value : UNKNOWN_EFFECT
}

/** Precedes an effect outside the files, such as printing, after which the program must not be repeated. */
export function* announceEffect(session: Session): Step {
  const reply = yield* ask(session, Request.announceEffect)
  if (reply?.code !== Result.ok) throw new FileError(reply ? 'fenced' : 'unreachable')
}
