/** What a command can use: its arguments, its three standard streams, and the files. */

import type { Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  computeInTurns,
  LONG_TURN_NS,
  PAGE_BYTES,
  Store as StoreWord,
} from '../../../../simulation/kernel/api.ts'
import { resolvePath } from '../../../../simulation/trace/terminal.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { FileError, readWhole, writeWhole } from '../../../files/model/file-client.ts'
import { fromUtf8, joinLines, toUtf8 } from '../encoding.ts'
import { isMistake, SystemFault } from '../faults.ts'
import { QuorumStore } from '../files/quorum-store.ts'
import type { Store } from '../files/store.ts'
import { storeFor } from '../files/transaction-server.ts'
import type { Task } from '../jobs/launch.ts'
import { readPipe, writePipe } from '../jobs/pipes.ts'
import { Request } from '../protocol.ts'
import type { Rpc } from '../rpc.ts'
import { display, type Session } from '../session.ts'
import {
  CommandError,
  errorText,
  NULL_DEVICE,
  outputFiles,
  Refusal,
  STDERR,
  STDOUT,
  unsupportedSyntax,
} from '../syntax.ts'
import { Spell } from '../system-calls.ts'
import { expandArguments, resolve } from './names.ts'

/** The exit status; none means success, unless the command reported an error. */
// biome-ignore lint/suspicious/noConfusingVoidType: most commands return nothing
export type Ending = Step<number | void>

export type Command = {
  /** The exit status after an error, if it is not 1. */
  readonly failure?: number
  /** It may change files or print, even without a redirection. */
  readonly writes?: boolean
} & (
  | /** Runs as one transaction, and is repeated after a conflict. */
  { transact(io: Io, args: readonly string[], files: FileSystem): Ending }
  /** Has effects that cannot be undone. */
  | { run(io: Io, args: readonly string[]): Ending }
)

const OUTPUT_BYTES_MAX = 32_768
/** Half of a program's memory; our choice. */
const WORKING_SET_PAGES = 32

export class Io {
  /** The error messages so far. */
  errors: string[] = []
  readonly self: Pid
  readonly rpc: Rpc
  readonly task: Task
  readonly session: Session
  readonly replicas: QuorumStore
  readonly store: Store
  /** Where standard output and standard error go. The terminal is STDERR. */
  private readonly out: string
  private readonly err: string
  /** The text that waits for each destination. */
  private readonly pending = new Map<string, string>()
  /** The files of the output redirections, and whether each is appended to. */
  private readonly outputs: Map<string, boolean>
  private piped: string | null = null
  private isInputRead = false
  private readonly dirtyKBps: number

  constructor(self: Pid, rpc: Rpc, task: Task, dirtyKBps: number) {
    this.dirtyKBps = dirtyKBps
    this.self = self
    this.rpc = rpc
    this.task = task
    this.session = task.session
    this.replicas = new QuorumStore(rpc, task.session)
    this.store = storeFor(rpc, task.session, this.replicas)
    const { output = STDOUT, errors = {}, pipeOut, parent } = task
    const actual = (to: string): string => (to === STDOUT && !pipeOut && !parent ? STDERR : to)
    this.out = actual(output)
    this.err = actual(errors.output ?? STDERR)
    this.outputs = outputFiles(task)
  }

  get isTerminal(): boolean {
    return this.out === STDERR && !this.task.parent
  }

  /** Computes, and writes to one page of its working set after another. The buffer holds no message meanwhile. */
  *compute(ns: number): Step {
    if (this.dirtyKBps === 0) return yield* computeInTurns(ns, LONG_TURN_NS)
    const pageNs = Math.ceil(1e9 / this.dirtyKBps)
    for (let n = 0; n * pageNs < ns; n++) {
      yield* computeInTurns(Math.min(pageNs, ns - n * pageNs), LONG_TURN_NS)
      yield* StoreWord(this.rpc.buffer.start + (n % WORKING_SET_PAGES) * PAGE_BYTES, n)
    }
  }

  /** Forgets an attempt whose transaction is repeated. */
  reset(): void {
    this.pending.clear()
    this.errors = []
    this.isInputRead = false
  }

  readonly path = (name: string): string => {
    if (name === '') throw new FileError('missing', "''")
    if (/^\/dev\/(?:null|std|tty|zero)/.test(name)) throw unsupportedSyntax(`this use of ${name}`)
    if (!this.session.namesHosts) return resolvePath(this.session.directory, name)
    const [, host, path = ''] = /^(\w+):(.*)/.exec(name) ?? []
    if (!host) throw new CommandError(`${name}: name the host too, as in F1:${name}`)
    if (this.replicas.host && this.replicas.host !== host)
      throw new CommandError('a command can use only one file server')
    this.replicas.host = host
    return resolvePath(this.session.directory, path)
  };

  /** The path of a file to read or change. Unix would have emptied it first if it were also the output. */
  *operand(files: FileSystem, name: string): Step<string> {
    const path = yield* resolve(files, this.path, name)
    if ([...this.outputs.keys()].some((output) => output && this.path(output) === path))
      throw unsupportedSyntax(`using ${name} as both input and output`, 'write to another file')
    return path
  }

  /** Also fails if the file after `<` is missing. */
  *args(files: FileSystem): Step<string[]> {
    const { input = NULL_DEVICE } = this.task
    if (input !== NULL_DEVICE && !(yield* files.stat(yield* this.operand(files, input))))
      throw this.redirectionError(new FileError('missing', input))
    return yield* expandArguments(files, this.path, this.task)
  }

  /** A file, or standard input for `-`. */
  *read(files: FileSystem, name: string): Step<string> {
    const { input, pipeIn } = this.task
    if (name === NULL_DEVICE || (name === '-' && this.isInputRead)) return ''
    if (name !== '-') return fromUtf8(yield* readWhole(files, yield* this.operand(files, name)))
    this.isInputRead = true
    if (input !== undefined) return yield* this.read(files, input.replace(/^-$/, './-'))
    if (!pipeIn) throw new Refusal('missing file operand: reading the terminal is not supported')
    this.piped ??= yield* readPipe(this.rpc, pipeIn)
    return this.piped
  }

  /** The named files one after the other, or else standard input. */
  *readAll(files: FileSystem, names: readonly string[]): Step<string> {
    let text = ''
    for (const name of orInput(names)) text += yield* this.read(files, name)
    return text
  }

  /** Reports a mistake and returns false. In `subject`, which precedes a file error's reason, `%` is the name. */
  *attempt(step: Step, name = '', subject = '%'): Step<boolean> {
    try {
      yield* step
      return true
    } catch (error) {
      // A network operating system's commands stop at the first error, and show the path on the server.
      if (!isMistake(error) || this.session.namesHosts) throw error
      const isReworded = name && subject && error instanceof FileError
      this.warn(
        isReworded
          ? new FileError(error.code, subject.split('%').join(name)).message
          : errorText(error),
      )
      return false
    }
  }

  /** Changes the files for all of the operands, or for none. */
  *forAll(names: readonly string[], subject: string, change: (name: string) => Step): Step {
    let isPartial = false
    for (const name of names) if (yield* this.attempt(change(name), name, subject)) isPartial = true
    if (isPartial && this.errors.length > 0)
      throw this.refusal('nothing was changed, because a command is one transaction')
  }

  refusal(reason: string): Refusal {
    return new Refusal([...this.errors, reason].join(`\n${this.task.words[0]}: `))
  }

  write(text: string, isError = false): void {
    const to = isError ? this.err : this.out
    const all = (this.pending.get(to) ?? '') + text
    if (all.length > OUTPUT_BYTES_MAX)
      throw new Refusal(`output exceeds ${OUTPUT_BYTES_MAX / 1024} KB`)
    this.pending.set(to, all)
  }

  print(...lines: readonly string[]): void {
    this.write(joinLines(lines))
  }

  warn(message: string): void {
    this.errors.push(message)
    this.write(`${this.task.words[0]}: ${message}\n`, true)
  }

  private redirectionError(error: unknown): unknown {
    const { input, errors } = this.task
    const count = this.outputs.size + Number(input !== undefined) + Number(errors !== undefined)
    return count > 1 && isMistake(error)
      ? new Refusal(`${errorText(error)}; nothing was changed`)
      : error
  }

  /** `check` only tests that the output files can be written; `create` lets a command see them in a directory. */
  *openOutputs(files: FileSystem, purpose: 'check' | 'create' | 'write'): Step {
    if (purpose === 'write' && this.errors.length > 0 && !this.task.errors)
      if (this.outputs.get(this.out) === false && !this.pending.get(this.out))
        throw this.refusal(`${this.out} is left unchanged after an error`)
    try {
      for (const [name, append] of this.outputs) {
        if (name.endsWith('/')) throw new FileError('isDirectory', name)
        const path = yield* resolve(files, this.path, name)
        const text = purpose === 'write' ? (this.pending.get(name) ?? '') : ''
        const keeps = append || purpose === 'create'
        if (purpose === 'check' || (keeps && !text && (yield* files.stat(path))))
          yield* files.open(path, 'update')
        else yield* writeWhole(files, path, toUtf8(yield* Spell(text)), keeps)
      }
    } catch (error) {
      throw this.redirectionError(error)
    }
  }

  /** Shows what waits for the terminal. With `isLast`, also writes the pipe. */
  *flush(isLast = false): Step {
    const { pipeOut, parent } = this.task
    for (const stream of [STDERR, STDOUT]) {
      const text = this.pending.get(stream) ?? ''
      if (stream === STDOUT && pipeOut)
        return isLast ? yield* writePipe(this.rpc, pipeOut, yield* Spell(text)) : undefined
      this.pending.delete(stream)
      const isShown =
        parent && text
          ? (yield* this.rpc.call(parent, Request.putText, { text, isError: stream === STDERR })).ok
          : yield* display(this.rpc, this.session, text)
      if (!isShown) throw new SystemFault('cannot write to the terminal')
    }
  }
}

export const orInput = (names: readonly string[]): readonly string[] =>
  names.length > 0 ? names : ['-']

export function requireOperands(operands: readonly string[], count = 1): readonly string[] {
  if (operands.length < count) throw new CommandError('missing operand')
  return operands
}

export function wholeNumber(word: string): number {
  if (!/^\d{1,9}$/.test(word)) throw unsupportedSyntax(`'${word}'`, 'write a whole number')
  return Number(word)
}

/** Files hold whole characters, which a command that counts bytes could split. */
export function requireAscii(text: string, what: string): string {
  if (/\P{ASCII}/u.test(text)) throw unsupportedSyntax(`${what} with text other than ASCII`)
  return text
}
