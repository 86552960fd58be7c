/** What a command can use: its arguments, standard input and output, and the files. */

import type { Pid, Step } from '../../../../kernel/api.ts'
import { resolvePath } from '../../../../trace/terminal.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { FileError, readWhole } from '../../../files/model/file-client.ts'
import { fromUtf8, joinLines } from '../encoding.ts'
import { QuorumStore } from '../files/quorum-store.ts'
import { baseName, type Store } from '../files/store.ts'
import { storeFor } from '../files/transaction-server.ts'
import type { Task } from '../jobs/launch.ts'
import { readPipe } from '../jobs/pipes.ts'
import type { Rpc } from '../rpc.ts'
import { display, type Session } from '../session.ts'
import { CommandError } from '../syntax.ts'
import { hasWildcard, matchesGlob } from './patterns.ts'

/** The exit status; none means success. */
// biome-ignore lint/suspicious/noConfusingVoidType: most commands return nothing
export type Ending = Step<number | void>

export type Command =
  /** Runs as one transaction, and is repeated after a conflict. */
  | { transact(io: Io, args: readonly string[], files: FileSystem): Ending }
  /** Has effects that cannot be undone. */
  | { run(io: Io, args: readonly string[]): Ending }

const OUTPUT_BYTES_MAX = 32_768

export class Io {
  output = ''
  readonly self: Pid
  readonly rpc: Rpc
  readonly task: Task
  readonly session: Session
  readonly replicas: QuorumStore
  readonly store: Store
  private piped: string | null = null

  constructor(self: Pid, rpc: Rpc, task: Task) {
    this.self = self
    this.rpc = rpc
    this.task = task
    this.session = task.session
    this.replicas = new QuorumStore(rpc, task.session)
    this.store = storeFor(rpc, task.session, this.replicas)
  }

  path(name: string): string {
    if (name === '') throw new FileError('missing', "''")
    if (!this.session.namesHosts) return resolvePath(this.session.directory, name)
    const [, host, path = ''] = /^(\w+):(.*)/.exec(name) ?? []
    if (!host) throw new CommandError(`${name}: name the host too, as in F1:${name}`)
    if (this.replicas.host && this.replicas.host !== host)
      throw new CommandError('a command can use only one file server')
    this.replicas.host = host
    return resolvePath(this.session.directory, path)
  }

  /** A pattern without matches stays as it is. */
  *args(files: FileSystem): Step<string[]> {
    const args: string[] = []
    for (const [i, word] of this.task.words.entries()) {
      const found = this.task.patterns.includes(i) ? yield* this.expand(files, word) : []
      args.push(...(found.length > 0 ? found : [word]))
    }
    return args.slice(1)
  }

  private *expand(files: FileSystem, pattern: string): Step<string[]> {
    const last = baseName(pattern)
    const prefix = pattern.slice(0, pattern.length - last.length)
    const folders = hasWildcard(prefix)
      ? (yield* this.expand(files, prefix.slice(0, -1))).map((name) => `${name}/`)
      : [prefix]
    const found: string[] = []
    for (const folder of folders) {
      const path = this.path(folder || '.')
      if (!(yield* files.stat(path))?.isDirectory) continue
      for (const name of last === '' ? [''] : yield* files.list(path))
        if (matchesGlob(last, name)) found.push(folder + name)
    }
    return found
  }

  /** The named files one after the other, or else standard input. */
  *read(files: FileSystem, names: readonly string[]): Step<string> {
    const { input, pipeIn } = this.task
    let text = ''
    for (const name of names) text += fromUtf8(yield* readWhole(files, this.path(name)))
    if (names.length > 0) return text
    if (input !== undefined) return yield* this.read(files, [input])
    if (!pipeIn) throw new CommandError('missing file operand')
    this.piped ??= yield* readPipe(this.rpc, pipeIn)
    return this.piped
  }

  write(text: string): void {
    this.output += text
    if (this.output.length > OUTPUT_BYTES_MAX)
      throw new CommandError(`output exceeds ${OUTPUT_BYTES_MAX / 1024} KB`)
  }

  print(...lines: readonly string[]): void {
    this.write(joinLines(lines))
  }

  /** Shows a line at once, unless output is redirected. */
  *progress(line: string): Step {
    if (this.task.pipeOut || this.task.output !== undefined) this.print(line)
    else yield* display(this.rpc, this.session, `${line}\n`)
  }
}

export function requireOperands(operands: readonly string[], count = 1): readonly string[] {
  if (operands.length < count) throw new CommandError('missing operand')
  return operands
}
