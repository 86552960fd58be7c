/** Commands that list, copy and remove files. */
import type { Step } from '../../../../kernel/api.ts'
import { resolvePath } from '../../../../trace/terminal.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import {
  FileError,
  type FileStatus,
  readWhole,
  writeWhole,
} from '../../../files/model/file-client.ts'
import { baseName, directoryOf } from '../files/store.ts'
import { CommandError, parseOptions } from '../syntax.ts'
import { type Command, requireOperands } from './io.ts'

function* statusOf(files: FileSystem, path: string): Step<FileStatus> {
  const status = yield* files.stat(path)
  if (!status) throw new FileError('missing', path)
  return status
}

function* copyTree(files: FileSystem, from: string, to: string): Step {
  if (!(yield* statusOf(files, from)).isDirectory)
    return yield* writeWhole(files, to, yield* readWhole(files, from))
  if (!(yield* files.stat(to))?.isDirectory) yield* files.makeDirectory(to)
  for (const name of yield* files.list(from))
    yield* copyTree(files, resolvePath(from, name), resolvePath(to, name))
}

function* removeTree(files: FileSystem, path: string): Step {
  if ((yield* statusOf(files, path)).isDirectory)
    for (const name of yield* files.list(path)) yield* removeTree(files, resolvePath(path, name))
  yield* files.remove(path)
}

const transfer = (moves: boolean): Command => ({
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'rf')
    const sources = requireOperands(operands, 2).map((name) => io.path(name))
    const target = sources.pop() as string
    const isInto = (yield* files.stat(target))?.isDirectory
    if (!isInto && (sources.length > 1 || operands.at(-1)?.endsWith('/')))
      throw new FileError('notDirectory', target)
    for (const from of sources) {
      const to = isInto ? resolvePath(target, baseName(from)) : target
      if ((yield* statusOf(files, from)).isDirectory && !moves && !flags.has('r'))
        throw new FileError('isDirectory', from)
      if (from === '/' || `${to}/`.startsWith(`${from}/`))
        throw new CommandError(`${from}: cannot ${moves ? 'move' : 'copy'} onto itself`)
      if (moves && (yield* files.stat(to))?.isDirectory) throw new FileError('exists', to)
      yield* copyTree(files, from, to)
      if (moves) yield* removeTree(files, from)
    }
  },
})

export const FILE_COMMANDS: Readonly<Record<string, Command>> = {
  cp: transfer(false),
  mv: transfer(true),
  ls: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'la1')
      const lines: string[] = []
      for (const operand of operands.length > 0 ? operands : ['.']) {
        const path = io.path(operand)
        const { isDirectory } = yield* statusOf(files, path)
        for (const name of isDirectory ? yield* files.list(path) : [operand]) {
          const shown = isDirectory && operands.length > 1 ? resolvePath(path, name) : name
          const status = flags.has('l')
            ? yield* statusOf(files, isDirectory ? resolvePath(path, name) : path)
            : null
          lines.push(
            status
              ? `${status.isDirectory ? 'd' : '-'} ${String(status.size).padStart(5)} ${shown}`
              : shown,
          )
        }
      }
      const isColumn = flags.has('l') || flags.has('1') || io.task.pipeOut || io.task.output
      if (lines.length > 0) io.print(lines.join(isColumn ? '\n' : '  '))
    },
  },
  rm: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'rf')
      for (const path of requireOperands(operands).map((name) => io.path(name))) {
        const status = yield* files.stat(path)
        if (status?.isDirectory && !flags.has('r')) throw new FileError('isDirectory', path)
        if (status || !flags.has('f')) yield* removeTree(files, path)
      }
    },
  },
  mkdir: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'p')
      function* ensure(path: string): Step {
        if ((yield* files.stat(path))?.isDirectory) return
        yield* ensure(directoryOf(path))
        yield* files.makeDirectory(path)
      }
      for (const name of requireOperands(operands))
        yield* flags.has('p') ? ensure(io.path(name)) : files.makeDirectory(io.path(name))
    },
  },
  rmdir: {
    *transact(io, args, files) {
      for (const path of requireOperands(args).map((name) => io.path(name))) {
        if (!(yield* statusOf(files, path)).isDirectory) throw new FileError('notDirectory', path)
        yield* files.remove(path)
      }
    },
  },
  touch: {
    *transact(io, args, files) {
      for (const name of requireOperands(parseOptions(args, '').operands))
        if (!(yield* files.stat(io.path(name)))?.isDirectory)
          yield* writeWhole(files, io.path(name), new Uint8Array(0), true)
    },
  },
}
