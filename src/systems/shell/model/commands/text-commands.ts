/** Filters: they read files or standard input and write text. */
import type { Step } from '../../../../kernel/api.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { joinLines, linesOf, toUtf8 } from '../encoding.ts'
import { NULL_DEVICE, parseOptions, Refusal, unsupported } from '../syntax.ts'
import { type Command, type Io, orInput, requireOperands } from './io.ts'
import { lineMatcher } from './patterns.ts'

const wordsOf = (text: string): string[] => text.match(/[^ \t-\r]+/g) ?? []
const compare = <T>(a: T, b: T): number => Number(a > b) - Number(a < b)

function* isDirectory(io: Io, files: FileSystem, name: string): Step<boolean> {
  const isFile = name !== '-' && name !== NULL_DEVICE
  return isFile && (yield* files.stat(yield* io.operand(files, name)))?.isDirectory === true
}

/** Goes on after an error. As in Unix, a directory can be opened but not read, so it is also used as an empty text. */
function* forEachInput(
  io: Io,
  files: FileSystem,
  names: readonly string[],
  use: (text: string, name: string, isRegular: boolean) => void,
  subject = '%',
): Step {
  function* read(name: string): Step {
    const source = name === '-' ? (io.task.input ?? name) : name
    if (yield* isDirectory(io, files, source)) use('', name, false)
    use(yield* io.read(files, name), name, source !== '-' && source !== NULL_DEVICE)
  }
  for (const name of orInput(names)) yield* io.attempt(read(name), name, subject)
}

function* filesUnder(io: Io, files: FileSystem, names: readonly string[]): Step<string[]> {
  const found: string[] = []
  for (const name of names) {
    if (
      name === '-' ||
      name === NULL_DEVICE ||
      !name ||
      !(yield* files.stat(io.path(name)))?.isDirectory
    )
      found.push(name)
    else {
      const children = yield* files.list(yield* io.operand(files, name))
      const prefix = name.replace(/\/*$/, '/')
      found.push(
        ...(yield* filesUnder(
          io,
          files,
          children.map((child) => prefix + child),
        )),
      )
    }
  }
  return found
}

const grep: Command = {
  failure: 2,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'chilnqrv')
    const [pattern = '', ...names] = requireOperands(operands)
    const matches = lineMatcher(pattern, flags.has('i'))
    if (!matches)
      throw new Refusal(
        `'${pattern}' is malformed or not supported: a pattern can use only ^ $ . * [a-z] and \\|`,
      )
    const isHere = flags.has('r') && names.length === 0
    if (flags.has('r')) yield* io.openOutputs(files, 'create')
    const inputs = flags.has('r')
      ? yield* filesUnder(io, files, isHere ? ['.'] : names)
      : orInput(names)
    const showsNames = !flags.has('h') && (names.length > 1 || inputs[0] !== orInput(names)[0])
    let isFound = false
    const search = (text: string, name: string): void => {
      const shown = name === '-' ? '(standard input)' : name.slice(isHere ? 2 : 0)
      const found = linesOf(text).flatMap((line, i) =>
        matches(line) === flags.has('v') ? [] : [flags.has('n') ? `${i + 1}:${line}` : line],
      )
      isFound ||= found.length > 0
      if (flags.has('q')) return
      if (flags.has('l')) io.write(found.length > 0 ? `${shown}\n` : '')
      else
        for (const line of flags.has('c') ? [String(found.length)] : found)
          io.print(showsNames ? `${shown}:${line}` : line)
    }
    for (const name of inputs) {
      yield* forEachInput(io, files, [name], search)
      if (isFound && flags.has('q')) return 0
    }
    return io.errors.length > 0 ? 2 : Number(!isFound)
  },
}

const excerpt = (isTail: boolean): Command => ({
  *transact(io, args, files) {
    // The old form -N counts only as the first argument, and for tail only before one file.
    const isOld = /^-\d+$/.test(args[0] ?? '') && !(isTail && args.length > 2)
    const spelled = args.map((word, i) => (isOld && i === 0 ? `-n${word.slice(1)}` : word))
    const { flags, operands } = parseOptions(spelled, 'n:')
    const [, sign, digits] = /^([-+]?)(\d+)$/.exec(flags.get('n') ?? '10') ?? []
    if (!digits || (isTail && /^\+/.test(args[0] ?? '')))
      throw unsupported('this count', '-n needs a number of lines')
    const count = Number(digits)
    if (count === 0 && isTail && sign !== '+') return
    let gap = ''
    const show = (text: string, name: string): void => {
      const lines = text.match(/[^\n]*\n|[^\n]+/g) ?? []
      const fromEnd = Math.max(0, lines.length - count)
      if (operands.length > 1) io.print(`${gap}==> ${name === '-' ? 'standard input' : name} <==`)
      gap = '\n'
      const part = isTail
        ? lines.slice(sign === '+' ? Math.max(0, count - 1) : fromEnd)
        : lines.slice(0, sign === '-' ? fromEnd : count)
      io.write(part.join(''))
    }
    yield* forEachInput(io, files, operands, show, "cannot open '%' for reading")
  },
})

const wc: Command = {
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'lwc')
    const columns = [0, 1, 2].filter((i) => flags.size === 0 || flags.has('lwc'.charAt(i)))
    const rows: [counts: number[], name: string][] = []
    let totals = [0, 0, 0]
    let [leastWidth, fileBytes] = [1, 0]
    yield* forEachInput(io, files, operands, (text, name, isRegular) => {
      // In the C locale, a word needs a printable ASCII character.
      const words = wordsOf(text).filter((word) => /[!-~]/.test(word))
      const bytes = toUtf8(text).length
      const counts = [text.split('\n').length - 1, words.length, bytes]
      rows.push([counts, name])
      totals = totals.map((total, i) => total + (counts[i] ?? 0))
      if (isRegular) fileBytes += bytes
      else leastWidth = 7
    })
    if (operands.length > 1) rows.push([totals, 'total'])
    const isSingle = columns.length === 1 && operands.length <= 1
    const width = isSingle ? 1 : Math.max(leastWidth, String(fileBytes).length)
    for (const [counts, name] of rows) {
      const numbers = columns.map((i) => String(counts[i]).padStart(width)).join(' ')
      io.print(operands.length > 0 ? `${numbers} ${name}` : numbers)
    }
  },
}

function withEscapes(text: string): string {
  return text.replace(/\\(?:([0EuUx])|c.*|(.))/gs, (all, numeric?: string, letter?: string) => {
    if (numeric) throw unsupported(`the escape \\${numeric}`)
    return letter ? ('\x07\b\x1b\f\n\r\t\v\\'['abefnrtv\\'.indexOf(letter)] ?? all) : ''
  })
}

export const TEXT_COMMANDS: Readonly<Record<string, Command>> = {
  grep,
  wc,
  head: excerpt(false),
  tail: excerpt(true),
  echo: {
    *transact(io, args) {
      const words = [...args]
      let flags = ''
      while (/^-[neE]+$/.test(words[0] ?? '')) flags += words.shift()
      const text = words.join(' ')
      const ending = flags.includes('n') ? '' : '\n'
      io.write(/e[^E]*$/.test(flags) ? withEscapes(text + ending) : text + ending)
    },
  },
  cat: {
    *transact(io, args, files) {
      yield* forEachInput(io, files, parseOptions(args, '').operands, (text) => io.write(text))
    },
  },
  uniq: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'cdu')
      if (operands.length > 1) throw unsupported('an output file', 'use > instead')
      yield* forEachInput(io, files, operands, (text) => {
        const lines = linesOf(text)
        let first = 0
        for (const [i, line] of lines.entries()) {
          if (line === lines[i + 1]) continue
          const count = flags.has('c') ? `${String(i + 1 - first).padStart(7)} ` : ''
          if (!flags.has(i === first ? 'd' : 'u')) io.print(count + line)
          first = i + 1
        }
      })
    },
  },
  sort: {
    failure: 2,
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'nru')
      const lines: string[] = []
      yield* forEachInput(
        io,
        files,
        operands,
        (text) => lines.push(...linesOf(text)),
        'cannot read: %',
      )
      if (io.errors.length > 0) return
      const keyOf = (line: string): number | string =>
        flags.has('n') ? Number(/^[ \t]*-?\d*\.?\d*/.exec(line)?.[0]) || 0 : line
      // With -u, the first of the lines with equal keys stays.
      const order = (a: string, b: string): number =>
        compare(keyOf(a), keyOf(b)) || (flags.has('u') ? 0 : compare(a, b))
      lines.sort((a, b) => (flags.has('r') ? order(b, a) : order(a, b)))
      const isRepeated = (line: string, i: number): boolean =>
        flags.has('u') && i > 0 && order(line, lines[i - 1] as string) === 0
      io.write(joinLines(lines.filter((line, i) => !isRepeated(line, i))))
    },
  },
  fmt: {
    *transact(io, args, files) {
      yield* forEachInput(io, files, parseOptions(args, '').operands, (text) => {
        for (const [paragraph] of text.matchAll(/(?:[ \t]*[^ \t\n][^\n]*\n?)+|[ \t]*\n/g))
          io.print(
            ...(wordsOf(paragraph)
              .join(' ')
              .match(/\S.{0,39}(?= |$)|\S+/gu) ?? ['']),
          )
      })
    },
  },
}
