import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { evaluate } from './evaluate.ts'
import { parseAssignments, parseExpression } from './parse.ts'
import { referencesOf } from './references.ts'
import { ExpressionError, formatValue, readValue, type Value } from './syntax.ts'

const NAMES: Record<string, Value> = { x: 3, list: [3, 1, 2], word: 'idle' }
const value = (source: string): Value =>
  evaluate(parseExpression(source), {
    steps: 0,
    name: (name) => (Object.hasOwn(NAMES, name) ? NAMES[name]! : 0),
    member: (of) => of,
    isLive: (process) => process !== 2,
  })

test.each<[string, Value]>([
  ['1 + 2 * 3 - 4 / 8', 6.5],
  ['-1 % 3', 2],
  ['0 * -1', 0],
  ['max(x, 7) + min(list)', 8],
  ["word == 'idle' and not x < 3 or false", 1],
  ['false and 1 / 0', 0],
  ["'a' if x > 5 else 'b' if x > 2 else 'c'", 'b'],
  ["1 == '1'", 0],
  ['[1, 9] < [2, 0] and [1, 2] < [1, 3]', 1],
  ['list + [4] - [1]', [3, 2, 4]],
  ['list[1] in list and 5 not in list', 1],
  ['[10 * x + y for x in range(3) if x > 1 for y in range(x - 1)]', [21, 31, 32]],
  ['[count(n > 1 for n in list), sum(list), len(list), all([]), any([])]', [2, 6, 3, 1, 0]],
  ['abs(floor(-1.5))', 2],
  ['live(list)', [3, 1]],
])('%s', (source, expected) => expect(value(source)).toEqual(expected))

test.each([
  ['1 +', 'expected a value, found the end (character 4)'],
  ['(1 + 2', 'expected ")", found the end (character 7)'],
  ['x = 1', 'expected an operator or the end, found "="; compare with "==" (character 3)'],
  ['x && 1', 'write "and" in place of "&&" (character 3)'],
  ["x + 'abc", 'the text has no closing quote (character 5)'],
  ['1 < x < 5', 'join two comparisons with "and" (character 7)'],
  ['constructor(1)', 'there is no function "constructor"'],
  ['len(1, 2)', 'len takes one argument (character 1)'],
  ['('.repeat(200), 'nested deeper than 40 levels'],
  ['x / (x - 3)', 'division by zero (character 3)'],
  ['word + 1', "expected a number, found the text 'idle' (character 6)"],
  ['word < 1', "cannot order the text 'idle' and the number 1"],
  ['list[0]', 'items are numbered from 1 (character 5)'],
  ['max([])', 'max of an empty list'],
  ['99999999 * 99999999999', 'the result is too large'],
  ['range(99999999999)', 'a list has at most 1024 items'],
  ['[range(600), range(600)]', 'a list has at most 1024 items'],
  ['[1 for a in range(999) for b in range(999) for c in range(999) if false]', '1,000,000 steps'],
])('%s is an error', (source, message) => expect(() => value(source)).toThrow(message))

test('a comprehension binds its name only after its source', () => {
  const references = referencesOf(parseExpression('[p + q for p in p if p > r]'))
  expect(references.map(({ name }) => name)).toEqual(['p', 'r', 'q'])
})

describe('properties', () => {
  const runs = { seed: 32, numRuns: 500 }
  interface Printed {
    readonly text: string
    readonly level: number
    readonly result: number
  }
  const OPERATORS: [string, number, (x: number, y: number) => number | boolean][] = [
    ['or', 1, (x, y) => x !== 0 || y !== 0],
    ['and', 2, (x, y) => x !== 0 && y !== 0],
    ['<', 4, (x, y) => x < y],
    ['>=', 4, (x, y) => x >= y],
    ['==', 4, (x, y) => x === y],
    ['+', 5, (x, y) => x + y],
    ['-', 5, (x, y) => x - y],
    ['*', 6, (x, y) => x * y],
  ]
  const atLeast = (level: number, each: Printed): string =>
    each.level < level ? `(${each.text})` : each.text
  const { tree } = fc.letrec<{ tree: Printed }>((tie) => ({
    tree: fc.oneof(
      { maxDepth: 4, depthSize: 'xlarge' },
      fc.nat(9).map((n) => ({ text: String(n), level: 8, result: n })),
      tie('tree').map((x) => ({ text: `-${atLeast(7, x)}`, level: 7, result: 0 - x.result })),
      tie('tree').map((x) => ({ text: `not ${atLeast(3, x)}`, level: 3, result: +!x.result })),
      fc.tuple(fc.constantFrom('min', 'max'), tie('tree'), tie('tree')).map(([name, x, y]) => ({
        text: `${name}(${x.text}, ${y.text})`,
        level: 8,
        result: Math[name](x.result, y.result),
      })),
      {
        weight: 5,
        arbitrary: fc
          .tuple(fc.constantFrom(...OPERATORS), tie('tree'), tie('tree'))
          .map(([[symbol, level, apply], x, y]) => ({
            text: `${atLeast(level === 4 ? 5 : level, x)} ${symbol} ${atLeast(level + 1, y)}`,
            level,
            result: Number(apply(x.result, y.result)) + 0,
          })),
      },
    ),
  }))

  test('a tree printed with the fewest parentheses has the value of the tree', async () => {
    await fc.assert(
      fc.property(tree, ({ text, result }) => void expect(value(text)).toBe(result)),
      runs,
    )
  })

  test('any text gives a result, or an ExpressionError at a position within it', async () => {
    const tokens =
      "( ) [ ] , . ; = == < + - * / % 0 2.5 'a' x list for in if else not and max range"
    const soup = fc.array(fc.constantFrom(...tokens.split(' ')), { maxLength: 12 })
    const damaged = fc
      .tuple(tree, fc.nat(30), soup)
      .map(([{ text }, at, [token = '']]) => text.slice(0, at) + token + text.slice(at + 1))
    const texts = fc.oneof(
      fc.string({ unit: 'binary' }),
      soup.map((all) => all.join(' ')),
      damaged,
    )
    await fc.assert(
      fc.property(texts, fc.constantFrom(value, parseAssignments), (text, read) => {
        try {
          read(text)
        } catch (error) {
          expect(error).toBeInstanceOf(ExpressionError)
          expect((error as ExpressionError).at).toBeLessThanOrEqual(text.length)
        }
      }),
      { ...runs, numRuns: 2000 },
    )
  })

  test('numbers and lists survive being recorded as text', async () => {
    const number = fc.double({ min: -1e15, max: 1e15, noNaN: true }).map((n) => n + 0)
    const values = fc.oneof(number, fc.array(fc.oneof(number, fc.string(), fc.array(number))))
    await fc.assert(
      fc.property(values, (each) => void expect(readValue(formatValue(each))).toEqual(each)),
      runs,
    )
  })
})
