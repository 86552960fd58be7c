/** grep: searches files or standard input. */
import type { Step } from '../../../../simulation/kernel/api.ts'
import type { FileSystem } from '../../../files/model/file-client.ts'
import { linesOf } from '../encoding.ts'
import { NULL_DEVICE, parseOptions, Refusal, unsupportedSyntax } from '../syntax.ts'
import { type Command, type Io, orInput, requireAscii, requireOperands, wholeNumber } from './io.ts'
import { lineMatcher } from './patterns.ts'
import { forEachInput } from './text-commands.ts'

const PARTS_LINE_MAX = 300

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

/** Returns what to print of a line, or null if the line is not selected. */
function selector(pattern: string, flags: Map<string, string>): (line: string) => string[] | null {
  const matcher = lineMatcher(pattern, flags.has('i'), flags.has('E'))
  if (!matcher)
    throw new Refusal(
      `'${pattern}' is malformed or not supported: a pattern can use only ^ $ . * [a-z] and \\|, or with -E, + ? and |`,
    )
  const [isWord, isOnly] = [flags.has('w'), flags.has('o')]
  if (isWord && matcher.matches(''))
    throw unsupportedSyntax('-w with a pattern that matches empty text')
  if (isOnly && (flags.has('A') || flags.has('B'))) throw unsupportedSyntax('-o with -A or -B')
  return (line) => {
    const isMatch = matcher.matches(line)
    const needsParts = isMatch && (isWord || isOnly)
    if (needsParts && line.length > PARTS_LINE_MAX)
      throw unsupportedSyntax(`-o or -w on a line of more than ${PARTS_LINE_MAX} characters`)
    const parts = needsParts ? matcher.parts(line, isWord) : []
    if ((isWord ? parts.length > 0 : isMatch) === flags.has('v')) return null
    return isOnly ? parts.map((part) => requireAscii(part, '-o')) : [line]
  }
}

export const grep: Command = {
  failure: 2,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'chilnoqrvwEA:B:')
    const [pattern = '', ...names] = requireOperands(operands)
    const select = selector(pattern, flags)
    const [after = 0, before = 0] = [...'AB'].map((flag) => wholeNumber(flags.get(flag) ?? '0'))
    const isHere = flags.has('r') && names.length === 0
    if (flags.has('r')) yield* io.openOutputs(files, 'create')
    const inputs = flags.has('r')
      ? yield* filesUnder(io, files, isHere ? ['.'] : names)
      : orInput(names)
    const showsNames = !flags.has('h') && (names.length > 1 || inputs[0] !== orInput(names)[0])
    let isFound = false
    let gap = ''
    const search = (text: string, name: string): void => {
      const shown = name === '-' ? '(standard input)' : name.slice(isHere ? 2 : 0)
      const prefix = showsNames ? [shown] : []
      const lines = linesOf(text)
      const selected = lines.map(select)
      const found = selected.flatMap((parts, i) => (parts ? i : []))
      isFound ||= found.length > 0
      if (flags.has('q')) return
      if (flags.has('l')) return io.write(found.length > 0 ? `${shown}\n` : '')
      if (flags.has('c')) return io.print([...prefix, found.length].join(':'))
      let next = 0
      for (const at of found) {
        if (next === 0 || at - before > next) io.write(gap)
        if (flags.has('A') || flags.has('B')) gap = '--\n'
        for (next = Math.max(next, at - before); next <= at + after && next < lines.length; next++)
          for (const part of selected[next] ?? [lines[next]])
            io.print(
              [...prefix, ...(flags.has('n') ? [next + 1] : []), part].join(
                selected[next] ? ':' : '-',
              ),
            )
      }
    }
    for (const name of inputs) {
      yield* forEachInput(io, files, [name], search)
      if (isFound && flags.has('q')) return 0
    }
    return io.errors.length > 0 ? 2 : Number(!isFound)
  },
}
