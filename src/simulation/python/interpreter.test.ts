// @slow
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { damagedProgramOf, frontEndFault } from '../../testing/python/programs.ts'
import { interpreterOf, runPython } from '../../testing/python/run.ts'
import { problems } from './interpreter.ts'
import { deepCopy, fromPlain, repr, toPlain } from './operations.ts'
import { parse } from './parse.ts'
import { Instance, type List, type PyClass } from './values.ts'

test.each(['recorded', 'corner-cases'])('gives the results of CPython in %s.jsonl', (name) => {
  const lines = readFileSync(`src/testing/python/${name}.jsonl`, 'utf8').trim().split('\n')
  expect(lines.length).toBeGreaterThan(40)
  for (const { source, output, fails } of lines.map((line) => JSON.parse(line))) {
    const ours = runPython(source)
    expect({ source, output: ours.output, fails: !!ours.error }).toEqual({ source, output, fails })
  }
})

test('gives the results of CPython for classes, exceptions and imports', () => {
  const [source, output] = ['py', 'txt'].map((end) =>
    readFileSync(`src/testing/python/ordinary.${end}`, 'utf8'),
  )
  expect(runPython(source)).toEqual({ output, error: null })
})

describe('the front end', () => {
  test('gives a run or an error with a line for damaged text', () => {
    for (let seed = 1; seed <= 200; seed++) expect(frontEndFault(damagedProgramOf(seed))).toBeNull()
  })

  test.each(['\n', '\r\n', '\r'])('reads tabs, form feeds and a byte order mark with %j', (end) => {
    const source = '\ufeffif 1:\n\tx = 1 + \\\n2\n  # note\n\f\n\tprint(x, """a\nb""")\n1 / 0'
    expect(runPython(source.replaceAll('\n', end))).toMatchObject({
      output: '3 a\nb\n',
      error: { line: 8 },
    })
  })

  test.each([
    ['x = 1\nimport os', 2, 'no module "os"'],
    ['class A(Node, dict): pass', 1, 'only one base'],
    ['x = “a”', 1, 'curly quote'],
    ['if 1:\n\xa0 pass', 2, 'non-breaking space'],
    ['if 1:\n    x = 1\n  x = 2', 3, 'matches no enclosing block'],
    ['if 1:\n\tx = 1\n        x = 2', 3, 'tabs and spaces'],
    ['if 1\n  pass', 1, 'colon'],
    ['def f():\nx = 1', 1, 'indented block'],
    ['x = (1,\ny = 2', 1, 'never closed'],
    ['x = 1\nif x = 1: pass\nx = 2', 2, '"=="'],
    ['\n# \ud800', 2, 'not text'],
    ['break', 1, 'inside a loop'],
    ['ballot = 1\ndef f(): return balot', 2, 'the nearest is ballot'],
    ['[].constructor', 1, 'no attribute'],
  ])('refuses %j', (source, line, message) =>
    expect(runPython(source).error).toMatchObject({
      line,
      message: expect.stringContaining(message),
    }),
  )

  test('lists every unknown name', () =>
    expect(problems(parse('a\nb\n(c)'), ['b']).map((each) => [each.line, each.column])).toEqual([
      [1, 0],
      [3, 1],
    ]))
})

describe('a host', () => {
  const interpreter = interpreterOf(`TABLE = {"a": [1]}
class A(Node):
    shared = []
    def init(self):
        self.log = [
            1]
        if not self.log:
            pass
    def divide(self, by): return self.first() // by
    def first(self): return self.log[0]
    def top(self): TABLE["a"].append(1)
    def in_class(self): self.shared += [1]
    def default(self, seen=set()): seen.add(1)
    def grow(self): self.log.append(1)
    def local(self):
        copy = list(self.log)
        copy.append(2)
        return copy
    def spend(self): return sum(range(150000))`)
  interpreter.load()
  const cls = interpreter.globals.get('A') as PyClass
  const node = new Instance(cls)
  const call = (name: string, ...args: number[]) =>
    interpreter.call(cls.find(name)!, [node, ...args])
  call('init')

  test('sees the lines that run', () => {
    const lines: number[] = []
    interpreter.onLine = (line) => lines.push(line)
    call('init')
    interpreter.onLine = null
    expect(lines).toEqual([4, 5, 6, 7])
  })

  test('gets the line and the variables of an error', () => {
    const variables = [
      { name: 'self.log', value: '[1]' },
      { name: 'by', value: '0' },
    ]
    expect(() => call('divide', 0)).toThrow(expect.objectContaining({ line: 9, variables }))
  })

  test.each(['top', 'in_class', 'default'])('shares no memory through %s', (name) =>
    expect(() => call(name)).toThrow('share no memory'),
  )

  test('can forbid changes to all but new values', () => {
    interpreter.readOnly = true
    expect(() => call('grow')).toThrow('only read')
    expect(() => call('init')).toThrow('only read')
    expect(repr(call('local'))).toBe('[1, 2]')
    interpreter.readOnly = false
    expect(call('init')).toBeNull()
  })

  test('has a fresh budget for each call', () =>
    expect([call('spend'), call('spend')]).toEqual([11249925000, 11249925000]))

  test('copies data only', () => {
    const original = fromPlain([{ a: [1.5] }]) as List
    const copy = deepCopy(original) as List
    expect(toPlain(copy)).toEqual([{ a: [1.5] }])
    expect(copy.items[0]).not.toBe(original.items[0])
    expect(() => deepCopy(node)).toThrow('not data')
    original.items.push(original)
    expect(() => deepCopy(original)).toThrow('contains itself')
  })
})
