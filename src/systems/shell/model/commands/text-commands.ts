/** Filters: they read files or standard input and write text. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { endedLines, joinLines, linesOf, toUtf8 } from '../encoding.ts'
import { NULL_DEVICE, parseOptions, unsupportedSyntax } from '../syntax.ts'
import { type Command, type Io, orInput, requireAscii, wholeNumber } from './io.ts'

const wordsOf = (text: string): string[] => text.match(/[^ \t-\r]+/g) ?? []
const compare = <T>(a: T, b: T): number => Number(a > b) - Number(a < b)

function* isDirectory(io: Io, files: FileSystem, name: string): Step<boolean> {
  const isFile = name !== '-' && name !== NULL_DEVICE
  return isFile && (yield* files.stat(yield* io.operand(files, name)))?.isDirectory === true
}

/** Goes on after an error. As in Unix, a directory can be opened but not read, so it is also used as an empty text. */
export function* forEachInput(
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

const excerpt = (isTail: boolean): Command => ({
  *transact(io, args, files) {
    // The old form -N counts only as the first argument, and for tail only before one file.
    const isOld = /^-\d+$/.test(args[0] ?? '') && !(isTail && args.length > 2)
    const spelled = args.map((word, i) => (isOld && i === 0 ? `-n${word.slice(1)}` : word))
    const { flags, operands } = parseOptions(spelled, 'n:c:')
    if (flags.size > 1) throw unsupportedSyntax('-c with -n')
    const [, sign, digits] = /^([-+]?)(\d+)$/.exec(flags.get('n') ?? flags.get('c') ?? '10') ?? []
    if (!digits || (isTail && /^\+/.test(args[0] ?? '')))
      throw unsupportedSyntax('this count', '-n and -c need a whole number')
    const count = Number(digits)
    if (count === 0 && isTail && sign !== '+') return
    let gap = ''
    const show = (text: string, name: string): void => {
      const lines = flags.has('c') ? [...requireAscii(text, '-c')] : endedLines(text)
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
    const { flags, operands } = parseOptions(args, 'lwmc')
    // In the C locale, a character is a byte.
    const columns = [...'lwmc'].flatMap((flag, i) =>
      (flags.size === 0 ? flag !== 'm' : flags.has(flag)) ? Math.min(i, 2) : [],
    )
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

/** The text of fields `from` to `to`. Without a separator, a field includes the blanks before it. */
function fieldsOf(line: string, from: number, to: number, separator?: string): string {
  const fields = separator ? line.split(separator) : (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? [])
  return fields.slice(from - 1, to).join(separator ?? '')
}

const sort: Command = {
  failure: 2,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'nruk:t:')
    const [key = '', from, to] =
      /^([1-9]\d*)[nr]*(?:,([1-9]\d*)[nr]*)?$/.exec(flags.get('k') ?? '1') ?? []
    if (!from || !/^[ -~\t]$/.test(flags.get('t') ?? ' '))
      throw unsupportedSyntax('this key', 'write -k FIELD[,FIELD][nr], and one character after -t')
    // A key's own letters replace the options.
    const own = key.replace(/[\d,]/g, '') || [...flags.keys()].join('')
    const lines: string[] = []
    const add = (text: string): number => lines.push(...linesOf(text))
    yield* forEachInput(io, files, operands, add, 'cannot read: %')
    if (io.errors.length > 0) return
    const keyOf = (line: string): number | string => {
      const text = fieldsOf(line, Number(from), Number(to ?? line.length + 1), flags.get('t'))
      return own.includes('n') ? Number(/^[ \t]*-?\d*\.?\d*/.exec(text)?.[0]) || 0 : text
    }
    // With -u, the first of the lines with equal keys stays.
    const order = (a: string, b: string): number =>
      compare(keyOf(a), keyOf(b)) * (own.includes('r') ? -1 : 1) ||
      (flags.has('u') ? 0 : compare(a, b) * (flags.has('r') ? -1 : 1))
    lines.sort(order)
    const isRepeated = (line: string, i: number): boolean =>
      flags.has('u') && i > 0 && order(line, lines[i - 1] as string) === 0
    io.write(joinLines(lines.filter((line, i) => !isRepeated(line, i))))
  },
}

function withEscapes(text: string): string {
  return text.replace(/\\(?:([0EuUx])|c.*|(.))/gs, (all, numeric?: string, letter?: string) => {
    if (numeric) throw unsupportedSyntax(`the escape \\${numeric}`)
    return letter ? ('\x07\b\x1b\f\n\r\t\v\\'['abefnrtv\\'.indexOf(letter)] ?? all) : ''
  })
}

export const TEXT_COMMANDS: Readonly<Record<string, Command>> = {
  sort,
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
      const { flags, operands } = parseOptions(args, 'n')
      let [number, isAtStart] = [0, true]
      yield* forEachInput(io, files, operands, (text) => {
        for (const line of endedLines(text)) {
          io.write(flags.has('n') && isAtStart ? `${String(++number).padStart(6)}\t${line}` : line)
          isAtStart = line.endsWith('\n')
        }
      })
    },
  },
  uniq: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'cdu')
      if (operands.length > 1) throw unsupportedSyntax('an output file', 'use > instead')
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
  fmt: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'w:')
      const width = Math.max(1, wholeNumber(flags.get('w') ?? '40'))
      const line = new RegExp(`\\S.{0,${width - 1}}(?= |$)|\\S+`, 'gu')
      yield* forEachInput(io, files, operands, (text) => {
        for (const [paragraph] of text.matchAll(/(?:[ \t]*[^ \t\n][^\n]*\n?)+|[ \t]*\n/g))
          io.print(...(wordsOf(paragraph).join(' ').match(line) ?? ['']))
      })
    },
  },
}
