/** Commands that list, copy and remove files. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import { resolvePath } from '../../../../simulation/trace/terminal.ts'
import type { FileStatus, FileSystem } from '../../../files/model/file-client.ts'
import { FileError, readWhole, writeWhole } from '../../../files/model/file-client.ts'
import { isMistake } from '../faults.ts'
import { baseName } from '../files/store.ts'
import { CommandError, errorText, parseOptions, unsupportedSyntax } from '../syntax.ts'
import { type Command, type Ending, type Io, requireOperands, wholeNumber } from './io.ts'
import { resolve } from './names.ts'
import { matchesGlob } from './patterns.ts'

type Body = (io: Io, files: FileSystem, flags: Map<string, string>, names: string[]) => Ending

const fileCommand = (options: string, body: Body): Command => ({
  writes: true,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, options)
    if (flags.has('R')) flags.set('r', '')
    yield* io.openOutputs(files, 'create')
    return yield* body(io, files, flags, operands)
  },
})

const endsInDots = (name: string): boolean => /(?:^|\/)\.\.?\/*$/.test(name)
const isWithin = (path: string, directory: string): boolean =>
  directory === '/' || `${path}/`.startsWith(`${directory}/`)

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

function requireRemovable(io: Io, name: string, path: string): void {
  if (endsInDots(name))
    throw new CommandError(`refusing to remove '.' or '..' directory: skipping '${name}'`)
  if (path === '/') throw new FileError('readOnly', path)
  // The shell knows its directory by name, where Unix follows it.
  if (isWithin(io.session.directory, path))
    throw unsupportedSyntax('removing or moving the working directory', 'leave it first')
}

const transfer = (moves: boolean): Body =>
  function* (io, files, flags, names) {
    const last = requireOperands(names, 2).at(-1) as string
    const target = yield* io.operand(files, last)
    const isInto = (yield* files.stat(target))?.isDirectory
    if (!isInto && names.length > 2) throw new FileError('notDirectory', `target '${last}'`)
    const written = new Set<string>()
    yield* io.forAll(
      names.slice(0, -1),
      `cannot ${moves ? 'move' : 'copy'} '%' to '${last}'`,
      function* (name) {
        const from = yield* io.operand(files, name)
        const { isDirectory } = yield* statusOf(files, from)
        const to = isInto && !endsInDots(name) ? resolvePath(target, baseName(from)) : target
        const existing = yield* files.stat(to)
        if (isDirectory && !moves && !flags.has('r'))
          throw new CommandError(`-r not specified; omitting directory '${name}'`)
        if (to === from || (moves && isWithin(to, from)))
          throw new CommandError(`cannot ${moves ? 'move' : 'copy'} '${name}' onto itself`)
        if (
          existing
            ? existing.isDirectory !== isDirectory
            : !isDirectory && !isInto && last.endsWith('/')
        )
          throw new FileError(existing?.isDirectory ? 'isDirectory' : 'notDirectory')
        if (isWithin(to, from)) throw unsupportedSyntax(`copying '${name}' into itself`)
        if (written.has(to)) throw unsupportedSyntax(`writing ${to} twice`)
        if (moves) requireRemovable(io, name, from)
        if (moves && existing?.isDirectory) yield* files.remove(to)
        try {
          yield* copyTree(files, from, to)
        } catch (error) {
          if (!existing || !isMistake(error)) throw error
          throw io.refusal(`${errorText(error)}; nothing was changed`)
        }
        written.add(to)
        if (moves) yield* removeTree(files, from)
      },
    )
  }

/** Stands in for a status that a plain listing does not need. */
const UNREAD: FileStatus = { isDirectory: false, size: 0, modifiedMs: 0 }

const ls: Body = function* (io, files, flags, operands) {
  const plain: string[] = []
  const directories: string[] = []
  function* classify(name: string): Step {
    const { isDirectory } = yield* statusOf(files, yield* resolve(files, io.path, name))
    ;(isDirectory && !flags.has('d') ? directories : plain).push(name)
  }
  const hidden = [...flags.keys()].findLast((flag) => /a/i.test(flag))
  const needsStatus = [...'lFRt'].some((flag) => flags.has(flag))
  /** Returns the directories among the names, if it had to look. */
  function* show(names: string[], prefix: string): Step<string[]> {
    const entries: (FileStatus & { name: string })[] = []
    for (const name of names.sort())
      entries.push({
        name,
        ...(needsStatus ? yield* statusOf(files, io.path(prefix + name)) : UNREAD),
      })
    const inner = entries.filter(({ isDirectory }) => isDirectory).map(({ name }) => name)
    if (flags.has('t') && ((inner.length > 0 && names.length > 1) || directories.length > 1))
      throw unsupportedSyntax('-t with a directory among the names', 'a directory has no time')
    if (flags.has('t')) entries.sort((a, b) => b.modifiedMs - a.modifiedMs)
    const lines = entries.map(({ name, isDirectory, size }) => {
      const bytes =
        flags.has('h') && size >= 1024 ? `${(Math.ceil(size / 102.4) / 10).toFixed(1)}K` : `${size}`
      const details = flags.has('l') ? `${isDirectory ? 'd' : '-'} ${bytes.padStart(5)} ` : ''
      return details + name + (isDirectory && flags.has('F') ? '/' : '')
    })
    const kilobytes = entries.reduce((sum, { size }) => sum + Math.ceil(size / 1024), 0)
    if (flags.has('l')) io.print(...(prefix ? [`total ${kilobytes}`] : []), ...lines)
    else if (names.length > 0) io.print(lines.join(io.isTerminal && !flags.has('1') ? '  ' : '\n'))
    return inner
  }
  for (const name of operands.length > 0 ? operands : ['.'])
    yield* io.attempt(classify(name), name, "cannot access '%'")
  yield* show(plain, '')
  let gap = plain.length > 0 ? '\n' : ''
  function* list(name: string): Step {
    if (operands.length > 1 || flags.has('R')) io.print(`${gap}${name}:`)
    gap = '\n'
    const names = [...(hidden === 'a' ? ['.', '..'] : []), ...(yield* files.list(io.path(name)))]
    const inner = yield* show(
      names.filter((each) => hidden || !each.startsWith('.')),
      `${name}/`,
    )
    for (const child of flags.has('R') ? inner : [])
      if (!endsInDots(child)) yield* list(name.replace(/\/*$/, '/') + child)
  }
  for (const name of directories.sort()) yield* list(name)
}

const find: Command = {
  *transact(io, args, files) {
    const rest = [...args]
    const starts: string[] = []
    while (rest[0] !== undefined && !/^[-!(]/.test(rest[0])) starts.push(rest.shift() as string)
    const tests: ((name: string, isDirectory: boolean) => boolean)[] = []
    let depthMax = Number.POSITIVE_INFINITY
    while (rest.length > 0) {
      const [test = '', value] = rest.splice(0, 2)
      if (test === '-name' && value && !/\/|\[[:.=].*\]\]|\\$/.test(value))
        tests.push((name) => matchesGlob(value, baseName(name.replace(/\/+$/, '')), false))
      else if (test === '-type' && (value === 'f' || value === 'd'))
        tests.push((_, isDirectory) => isDirectory === (value === 'd'))
      else if (test === '-maxdepth') depthMax = wholeNumber(value ?? '')
      else
        throw unsupportedSyntax(
          `${test} ${value ?? ''}`.trim(),
          "use -name 'PATTERN', -type f, -type d or -maxdepth N",
        )
    }
    function* visit(name: string, depth: number): Step {
      const path = yield* resolve(files, io.path, name)
      const { isDirectory } = yield* statusOf(files, path)
      if (tests.every((test) => test(name, isDirectory))) io.print(name)
      for (const child of isDirectory && depth < depthMax ? yield* files.list(path) : [])
        yield* visit(name.replace(/\/?$/, '/') + child, depth + 1)
    }
    yield* io.openOutputs(files, 'create')
    for (const name of starts.length > 0 ? starts : ['.'])
      yield* io.attempt(visit(name, 0), name, "'%'")
  },
}

export const FILE_COMMANDS: Readonly<Record<string, Command>> = {
  cp: fileCommand('frR', transfer(false)),
  mv: fileCommand('f', transfer(true)),
  find,
  ls: { ...fileCommand('1aAdFhlRt', ls), failure: 2, writes: false },
  rm: fileCommand('frR', function* (io, files, flags, names) {
    if (!flags.has('f')) requireOperands(names)
    yield* io.forAll(names, "cannot remove '%'", function* (name) {
      try {
        const path = yield* io.operand(files, name)
        if ((yield* statusOf(files, path)).isDirectory && !flags.has('r'))
          throw new FileError('isDirectory', path)
        requireRemovable(io, name, path)
        yield* removeTree(files, path)
      } catch (error) {
        const isAbsent = error instanceof FileError && /^(?:missing|notDirectory)$/.test(error.code)
        if (!(isAbsent && flags.has('f'))) throw error
      }
    })
  }),
  mkdir: fileCommand('pv', function* (io, files, flags, names) {
    function* create(name: string, path: string): Step {
      yield* files.makeDirectory(path)
      if (flags.has('v')) io.print(`mkdir: created directory '${name}'`)
    }
    function* ensure(name: string): Step {
      if ((yield* files.stat(io.path(name)))?.isDirectory) return
      if (name === '.') throw new FileError('missing', name)
      yield* ensure(name.replace(/\/*[^/]+\/*$/, '') || (name.startsWith('/') ? '/' : '.'))
      if (!endsInDots(name)) yield* create(name, io.path(name))
    }
    yield* io.forAll(requireOperands(names), "cannot create directory '%'", function* (name) {
      if (!flags.has('p')) return yield* create(name, yield* io.operand(files, name))
      if (/[^./]\/+\.\.(?:\/|$)/.test(name)) throw unsupportedSyntax('-p with .. inside a name')
      yield* ensure(name)
    })
  }),
  rmdir: fileCommand('', function* (io, files, _flags, names) {
    yield* io.forAll(requireOperands(names), "failed to remove '%'", function* (name) {
      const path = yield* io.operand(files, name)
      if (!(yield* statusOf(files, path)).isDirectory) throw new FileError('notDirectory', path)
      requireRemovable(io, name, path)
      yield* files.remove(path)
    })
  }),
  touch: fileCommand('', function* (io, files, _flags, names) {
    yield* io.forAll(requireOperands(names), "cannot touch '%'", function* (name) {
      if (name === '-') throw unsupportedSyntax('touching standard output')
      const path = yield* io.operand(files, name)
      if ((yield* files.stat(path))?.isDirectory) return
      if (name.endsWith('/')) throw new FileError('missing', path)
      yield* writeWhole(files, path, new Uint8Array(0), true)
    })
  }),
}
