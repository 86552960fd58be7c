/** Filters: they read files or standard input and write text. */
import type { Step } from '../../../../kernel/api.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { joinLines, linesOf, toUtf8 } from '../encoding.ts'
import { CommandError, parseOptions } from '../syntax.ts'
import { type Command, type Io, requireOperands } from './io.ts'
import { lineMatcher } from './patterns.ts'

const wordsOf = (text: string): string[] => text.match(/\S+/g) ?? []
/** Each file separately, or standard input once. */
const inputsOf = (names: readonly string[]): string[][] =>
  names.length > 0 ? names.map((name) => [name]) : [[]]

function* filesUnder(io: Io, files: FileSystem, names: readonly string[]): Step<string[]> {
  const found: string[] = []
  for (const name of names) {
    if ((yield* files.stat(io.path(name)))?.isDirectory) {
      const children = (yield* files.list(io.path(name))).map(
        (child) => `${name.replace(/\/$/, '')}/${child}`,
      )
      found.push(...(yield* filesUnder(io, files, children)))
    } else found.push(name)
  }
  return found
}

const excerpt = (pick: (lines: string[], count: number) => string[]): Command => ({
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(
      args.map((word) => word.replace(/^-(?=\d)/, '-n')),
      'n:',
    )
    const count = flags.get('n') ?? '10'
    if (!/^\d+$/.test(count)) throw new CommandError('-n needs a number of lines')
    for (const input of inputsOf(operands)) {
      if (operands.length > 1) io.print(`==> ${input[0]} <==`)
      io.write(joinLines(pick(linesOf(yield* io.read(files, input)), Number(count))))
    }
  },
})

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', '\\': '\\' }

export const TEXT_COMMANDS: Readonly<Record<string, Command>> = {
  echo: {
    *transact(io, args) {
      const words = [...args]
      let flags = ''
      while (/^-[ne]+$/.test(words[0] ?? '')) flags += words.shift()
      const text = words.join(' ')
      io.write(
        flags.includes('e')
          ? text.replace(/\\(.)/g, (all, letter) => ESCAPES[letter] ?? all)
          : text,
      )
      if (!flags.includes('n')) io.write('\n')
    },
  },
  head: excerpt((lines, count) => lines.slice(0, count)),
  tail: excerpt((lines, count) => lines.slice(Math.max(0, lines.length - count))),
  uniq: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'c')
      const lines = linesOf(yield* io.read(files, operands))
      let first = 0
      for (const [i, line] of lines.entries()) {
        if (line === lines[i + 1]) continue
        io.print(flags.has('c') ? `${i + 1 - first} ${line}` : line)
        first = i + 1
      }
    },
  },
  cat: {
    *transact(io, args, files) {
      io.write(yield* io.read(files, parseOptions(args, '').operands))
    },
  },
  grep: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'cilnrv')
      const [pattern = '', ...names] = requireOperands(operands)
      const fold = (text: string): string => (flags.has('i') ? text.toLowerCase() : text)
      const matches = lineMatcher(fold(pattern))
      if (!matches) throw new CommandError('a pattern can use only ^ $ . * [a-z] and \\|')
      const inputs = flags.has('r')
        ? (yield* filesUnder(io, files, names.length > 0 ? names : ['.'])).map((name) => [name])
        : inputsOf(names)
      const showsNames = names.length > 1 || flags.has('r')
      let status = 1
      for (const input of inputs) {
        const found = linesOf(yield* io.read(files, input)).flatMap((line, i) =>
          matches(fold(line)) === flags.has('v')
            ? []
            : [flags.has('n') ? `${i + 1}:${line}` : line],
        )
        if (found.length > 0) status = 0
        if (flags.has('l')) io.write(found.length > 0 ? `${input[0] ?? '(standard input)'}\n` : '')
        else
          for (const line of flags.has('c') ? [String(found.length)] : found)
            io.print(showsNames ? `${input[0]}:${line}` : line)
      }
      return status
    },
  },
  sort: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'nru')
      const lines = linesOf(yield* io.read(files, operands)).sort()
      const numberIn = (line: string): number => Number(/^\s*-?\d+(\.\d+)?/.exec(line)?.[0] ?? 0)
      if (flags.has('n')) lines.sort((a, b) => numberIn(a) - numberIn(b))
      if (flags.has('r')) lines.reverse()
      io.write(joinLines(flags.has('u') ? [...new Set(lines)] : lines))
    },
  },
  wc: {
    *transact(io, args, files) {
      const { flags, operands } = parseOptions(args, 'lwc')
      let totals: number[] = []
      for (const input of inputsOf(operands)) {
        const text = yield* io.read(files, input)
        const counts = [
          text.split('\n').length - 1,
          wordsOf(text).length,
          toUtf8(text).length,
        ].filter((_, i) => flags.size === 0 || flags.has('lwc'.charAt(i)))
        totals = counts.map((count, i) => count + (totals[i] ?? 0))
        io.print([...counts, ...input].join(' '))
      }
      if (operands.length > 1) io.print(`${totals.join(' ')} total`)
    },
  },
  fmt: {
    *transact(io, args, files) {
      const text = wordsOf(yield* io.read(files, args)).join(' ')
      io.write(joinLines(text.match(/\S.{0,39}(?= |$)|\S+/gu) ?? []))
    },
  },
}
