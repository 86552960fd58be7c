/** diff: a shortest list of changes between two files, in the normal format. */
import { endedLines } from '../encoding.ts'
import { parseOptions, unsupportedSyntax } from '../syntax.ts'
import type { Command } from './io.ts'
import { forEachInput } from './text-commands.ts'

const CELLS_MAX = 1_000_000

/** The positions of a longest common subsequence, followed by the ends of the texts. */
function commonLines(a: readonly string[], b: readonly string[]): [number, number][] {
  let [start, endA, endB] = [0, a.length, b.length]
  while (start < endA && a[start] === b[start]) start++
  while (Math.min(endA, endB) > start && a[endA - 1] === b[endB - 1])
    [endA, endB] = [endA - 1, endB - 1]
  const width = endB - start + 1
  if ((endA - start + 1) * width > CELLS_MAX)
    throw unsupportedSyntax('comparing so many changed lines')
  const lengths = new Uint16Array((endA - start + 1) * width)
  const cell = (i: number, j: number): number => (i - start) * width + j - start
  const from = (i: number, j: number): number => lengths[cell(i, j)] ?? 0
  for (let i = endA - 1; i >= start; i--)
    for (let j = endB - 1; j >= start; j--)
      lengths[cell(i, j)] =
        a[i] === b[j] ? from(i + 1, j + 1) + 1 : Math.max(from(i + 1, j), from(i, j + 1))
  const pairs = Array.from({ length: start }, (_, i): [number, number] => [i, i])
  for (let [i, j] = [start, start]; i < endA && j < endB;)
    if (a[i] === b[j]) pairs.push([i++, j++])
    else if (from(i + 1, j) >= from(i, j + 1)) i++
    else j++
  while (endA <= a.length) pairs.push([endA++, endB++])
  return pairs
}

const range = (from: number, to: number): string => (to > from + 1 ? `${from + 1},${to}` : `${to}`)
const marked = (mark: string, lines: readonly string[]): string =>
  lines
    .map(
      (line) => `${mark} ${line}${line.endsWith('\n') ? '' : '\n\\ No newline at end of file\n'}`,
    )
    .join('')

export const diff: Command = {
  failure: 2,
  *transact(io, args, files) {
    const { flags, operands } = parseOptions(args, 'q')
    if (operands.length !== 2 || operands.every((name) => name === '-'))
      throw unsupportedSyntax('this use', 'name two files')
    const texts: string[][] = []
    yield* forEachInput(io, files, operands, (text, name, isRegular) => {
      if (!isRegular && !/^(?:-|\/dev\/null)$/.test(name))
        throw unsupportedSyntax('comparing a directory')
      texts.push(endedLines(text))
    })
    const [a, b] = texts
    if (!a || !b || a.join('') === b.join('')) return
    if (flags.has('q')) io.print(`Files ${operands.join(' and ')} differ`)
    let [i, j] = [0, 0]
    for (const [toA, toB] of flags.has('q') ? [] : commonLines(a, b)) {
      const action = toA === i ? 'a' : toB === j ? 'd' : 'c'
      if (toA > i || toB > j) io.print(range(i, toA) + action + range(j, toB))
      io.write(
        marked('<', a.slice(i, toA)) +
          (action === 'c' ? '---\n' : '') +
          marked('>', b.slice(j, toB)),
      )
      ;[i, j] = [toA + 1, toB + 1]
    }
    return 1
  },
}
