/** Commands that are mostly used in pipelines: cut, tr, tee and seq. */
import { FileError, writeWhole } from '../../../files/model/file-client.ts'
import { linesOf, toUtf8 } from '../encoding.ts'
import { CommandError, NULL_DEVICE, parseOptions, unsupportedSyntax } from '../syntax.ts'
import { type Command, requireAscii, requireOperands } from './io.ts'
import { forEachInput } from './text-commands.ts'

const cut: Command = {
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'c:d:f:')
    const separator = flags.get('d') ?? '\t'
    if (flags.has('c') ? flags.size > 1 : !flags.has('f') || !/^[ -~\t]$/.test(separator))
      throw unsupportedSyntax('this use', 'write -c LIST, or -f LIST and one character after -d')
    const ranges = (flags.get('c') ?? flags.get('f') ?? '').split(',').map((item) => {
      const [, from, dash, to] = /^(\d{0,9})(?:(-)(\d{0,9}))?$/.exec(item) ?? []
      const range = [Number(from || 1), Number(dash ? to || 1e9 : from)] as const
      if (!(from || to) || range[0] < 1 || range[0] > range[1])
        throw unsupportedSyntax(`the range '${item}'`, 'write a list such as 1,3-5')
      return range
    })
    const isKept = (_: string, i: number): boolean =>
      ranges.some(([from, to]) => from <= i + 1 && i < to)
    yield* forEachInput(io, files, operands, (text) => {
      for (const line of linesOf(text))
        if (flags.has('c')) io.print([...requireAscii(line, '-c')].filter(isKept).join(''))
        else
          io.print(
            line.includes(separator) ? line.split(separator).filter(isKept).join(separator) : line,
          )
    })
  },
}

const CLASSES = new Map([
  ['[:lower:]', 'a-z'],
  ['[:upper:]', 'A-Z'],
  ['[:digit:]', '0-9'],
  ['[:space:]', '\t-\r '],
])

function charactersOf(set: string): string {
  if (!CLASSES.has(set) && /\[(?:[:=]|.{1,2}\*)|\\(?![nt\\])/.test(set.replaceAll('\\\\', '/')))
    throw unsupportedSyntax(`the set '${set}'`, 'use characters, ranges, \\n and \\t')
  return (CLASSES.get(set) ?? requireAscii(set, 'a set'))
    .replace(/\\(.)/g, (_, letter) => '\n\t\\'.charAt('nt\\'.indexOf(letter)))
    .replace(/(.)-(.)/gs, (range, from: string, to: string) => {
      if (from > to) throw new CommandError(`the range '${range}' is in reverse order`)
      const [first, last] = [from.charCodeAt(0), to.charCodeAt(0)]
      return String.fromCharCode(...Array.from({ length: last - first + 1 }, (_, i) => first + i))
    })
}

const tr: Command = {
  *transact(io, args, files) {
    // Options end at the first set.
    const end = args.findIndex((word) => !/^-./.test(word))
    const { flags, operands } = parseOptions(args.slice(0, Math.max(0, end)), 'ds')
    const sets = [...operands, ...requireOperands(end < 0 ? [] : args).slice(end)]
    const [from = '', to] = sets.map(charactersOf)
    const counts = flags.has('d') ? [flags.size] : flags.has('s') ? [1, 2] : [2]
    const isCase = sets.every((set) => /^\[:(?:low|upp)er:\]$/.test(set))
    if (!counts.includes(sets.length) || to === '' || (CLASSES.has(sets[1] ?? '') && !isCase))
      throw unsupportedSyntax('this use', 'write SET1 SET2, -d SET or -s SET')
    let [result, last] = ['', '']
    for (const character of yield* io.read(files, '-')) {
      const at = from.lastIndexOf(character)
      if (at >= 0 && flags.has('d')) continue
      const next = at >= 0 && to ? to.charAt(Math.min(at, to.length - 1)) : character
      if (!(flags.has('s') && next === last && (to ?? from).includes(next))) result += next
      last = next
    }
    io.write(result)
  },
}

const tee: Command = {
  writes: true,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'a')
    const text = yield* io.read(files, '-')
    const { input = NULL_DEVICE } = io.task
    io.write(text)
    yield* io.forAll(
      operands.filter((name) => name !== NULL_DEVICE),
      '%',
      function* (name) {
        if (name.endsWith('/')) throw new FileError('isDirectory', name)
        const path = yield* io.operand(files, name)
        if (input !== NULL_DEVICE && path === io.path(input))
          throw unsupportedSyntax(`using ${name} as both input and output`, 'write to another file')
        yield* writeWhole(files, path, toUtf8(text), flags.has('a'))
      },
    )
  },
}

const seq: Command = {
  *transact(io, args) {
    if (
      requireOperands(args).length > 3 ||
      args.some((word) => !/^(?:0|-?[1-9]\d{0,14})$/.test(word))
    )
      throw unsupportedSyntax('this use', 'write [FIRST [STEP]] LAST as integers')
    const numbers = args.map(Number)
    const last = numbers.pop() as number
    const [first = 1, step = 1] = numbers
    if (step === 0) throw new CommandError("invalid Zero increment value: '0'")
    for (let n = first; step > 0 ? n <= last : n >= last; n += step) io.print(String(n))
  },
}

export const PIPE_COMMANDS: Readonly<Record<string, Command>> = { cut, tr, tee, seq }
