// Each output was recorded from CPython 3.11.7. Where the manual lists a difference, CPython's is under `cpython`.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { interpreterOf, runPython } from '../../testing/python/run.ts'
import { deepCopy, repr } from './operations.ts'

const snippets = readFileSync('src/testing/python/snippets.jsonl', 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line))

/** `main` runs after loading, as a handler does. */
function outputOf(source) {
  const interpreter = interpreterOf(`__name__ = "__main__"\n${source}`)
  let output = ''
  interpreter.onPrint = (text) => {
    output += `${text}\n`
  }
  interpreter.load()
  if (interpreter.globals.has('main')) interpreter.call(interpreter.globals.get('main'), [])
  return output
}

test.each(snippets)('$name', ({ source, output, refusal }) => {
  if (refusal) expect(() => outputOf(source)).toThrow(new RegExp(refusal))
  else expect(outputOf(source)).toBe(output)
})

test.each([
  ['list(itertools.permutations(range(30)))', /steps/],
  ['itertools.product("ab", repeat=10**12)', /steps/],
  ['class A:\n    x = property(operator.attrgetter("x"))\nA().x', /nested/],
  ['[].__len__()', /does not have it/],
])('refuses %j', (source, message) =>
  expect(runPython(`import itertools, operator\n${source}`).error?.message).toMatch(message),
)

test('the copy for a message separates shared references, unlike deepcopy', () => {
  const interpreter = interpreterOf(`from copy import deepcopy
def make(): return deepcopy([[]] * 2)
def change(pair):
    pair[0].append(1)
    return pair`)
  interpreter.load()
  const call = (name, ...args) => interpreter.call(interpreter.globals.get(name), args)
  expect(repr(call('change', call('make')))).toBe('[[1], [1]]')
  expect(repr(call('change', deepCopy(call('make'))))).toBe('[[1], []]')
})
