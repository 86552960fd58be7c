/** A file server with sequential reads, appends and per-user access. */

import type { Program, Received } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  defineProgram,
  Emit,
  IfLost,
  message,
  Receive,
  Reply,
  Result,
  Show,
} from '../../../simulation/kernel/api.ts'
import { moveImage } from '../../ipc/model/move-image.ts'
import { fillPages } from '../../ipc/model/page-content.ts'
import { fileOf, Name } from './context.ts'
import { Request } from './protocol.ts'

interface Open {
  readonly file: number
  readonly user: number
  position: number
}

const ownerOf = (file: number): number => Math.floor(file / 10)
/** Only the first user's rates file is private. */
const mayOpen = (file: number, user: number): boolean =>
  file !== fileOf(1, Name.rates) || user === 1

const INPUT = [12, 7, 31, 25, 16, 9, 40, 3]
function contentOf(file: number, lines: number): number[] {
  const user = ownerOf(file)
  if (file % 10 === Name.rates) return [user === 1 ? 3 : 5 + user]
  if (file % 10 !== Name.input) return []
  return Array.from({ length: lines }, (_, i) => (user === 1 ? (INPUT[i % 8] as number) : i + 1))
}

class Files {
  readonly open: Open[] = []
  private readonly contents = new Map<number, number[]>()
  private readonly lines: number

  constructor(lines: number) {
    this.lines = lines
  }
  of(file: number): number[] {
    const known = this.contents.get(file) ?? contentOf(file, this.lines)
    this.contents.set(file, known)
    return known
  }
  /** Handles start at 1. */
  at(number: number): Open | undefined {
    return this.open[number - 1]
  }
}

export function* homeFiles(programBytes: number, unit: number, lines: number): Program {
  const image = yield* Allocate(programBytes)
  fillPages(image.bytes, unit, 3)
  const files = new Files(lines)
  yield* IfLost(
    () =>
      files.open.length > 0 && [
        'loses its open files',
        'this server keeps handles and output only in memory',
      ],
  )
  for (;;) {
    const received = yield* Receive()
    const { code } = received.message
    if (code === Request.loadProgram)
      yield* Reply((yield* moveImage(received, image, unit)).reply, received.from)
    else if (code === Request.openFor) yield* open(files, received)
    else if (code === Request.readLine) yield* read(files, received)
    else if (code === Request.writeLine) yield* write(files, received)
    else yield* Reply(message(Result.refused), received.from)
  }
}

function* open(files: Files, { from, message: { value, text } }: Received): Program {
  const user = Number(text)
  const may = mayOpen(value, user)
  yield* Emit('openedFor', { client: from, user: may ? user : -user })
  if (may) files.open.push({ file: value, user, position: 0 })
  yield* Reply(message(may ? Result.ok : Result.refused, files.open.length), from)
}

function* read(files: Files, { from, message: { value } }: Received): Program {
  const what = files.at(value)
  const line = what && files.of(what.file)[what.position]
  if (!what || line === undefined) {
    // A handle from before a reboot must not look like the end of the file.
    yield* Reply(message(what ? Result.refused : Result.unheardOf), from)
    return
  }
  what.position++
  yield* Emit('lineRead', { client: from, user: what.user })
  yield* Reply(message(Result.ok, line), from)
}

function* write(files: Files, { from, message: { value, text } }: Received): Program {
  const what = files.at(value)
  if (!what) {
    yield* Reply(message(Result.refused), from)
    return
  }
  const lines = files.of(what.file)
  lines.push(Number(text))
  yield* Emit('lineWritten', { client: from, lines: lines.length })
  yield* Show(ownerOf(what.file) === 1 ? 'report' : 'a stranger’s report', lines.join(' '))
  yield* Reply(message(Result.ok, lines.length), from)
}

export const homeFilesProgram = defineProgram({
  name: 'home-files',
  args: {
    kilobytes: arg.number('size of the program it keeps, KB', 100),
    unitKilobytes: arg.number('transfer size, KB', 64),
    lines: arg.number('lines of each user’s input', 4),
  },
  create: (args) =>
    homeFiles(
      Math.round(args.kilobytes * 1024),
      Math.max(1, Math.round(args.unitKilobytes * 1024)),
      Math.max(1, Math.round(args.lines)),
    ),
})
