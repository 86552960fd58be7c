// @slow
// The library's Python is what students read, so it holds the algorithm and little else.
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { parse } from '../python/parse.ts'
import { walk } from '../python/syntax.ts'

const COLUMNS_MAX = 100
const WHOLE_SYSTEM = ['states', 'history', 'messages', 'sent', 'connected', 'linearizable']
const FATES = ['begins', 'detaches', 'awaits', 'reports', 'completes', 'fails']

const paths = readdirSync('src/systems', { recursive: true, encoding: 'utf8' })
const textsOf = (pattern) =>
  paths
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => pattern.test(path))
    .map((path) => [path, readFileSync(`src/systems/${path}`, 'utf8')])
const lessons = textsOf(/\/protocol\.py$/)
const caseStudies = textsOf(/case-studies\/.*(?<!-display)\.py$/)
const displays = textsOf(/display\.py$/)
const exercises = textsOf(/\/exercise\.py$/)

/** The names of the whole system that a class uses, itself or through the file's functions. */
function viewsOfHandlers(text) {
  const { body } = parse(text)
  const functions = new Map(body.filter(({ kind }) => kind === 'def').map((f) => [f.name, f]))
  const reached = new Set(body.filter(({ kind }) => kind === 'class'))
  const views = []
  for (const code of reached)
    walk(code, (node) => {
      if (node.kind !== 'call' || node.callee.kind !== 'name') return
      const { name } = node.callee
      const called = functions.get(name)
      if (called ? called.decorators.length > 0 : WHOLE_SYSTEM.includes(name)) views.push(name)
      else if (called) reached.add(called)
    })
  return views
}

test('the search for views follows functions, and finds invariants', () => {
  const code = `
def total(): return len(states(A))
@always
def safe(): return True
class A(Node):
    def start(self): self.because("counts", f"{total()} {safe()}")
`
  expect(viewsOfHandlers(code)).toEqual(['safe', 'states'])
  expect([lessons.length, caseStudies.length, exercises.length, displays.length]).not.toContain(0)
})

test.each([...lessons, ...caseStudies, ...exercises])(
  'no handler of %s reads another node, a history or an invariant',
  (_, text) => expect(viewsOfHandlers(text)).toEqual([]),
)

test.each([...lessons, ...caseStudies, ...displays])(
  `%s has no line over ${COLUMNS_MAX} columns`,
  (_, text) => {
    expect(text.split('\n').filter((line) => line.length > COLUMNS_MAX)).toEqual([])
  },
)

describe.each([...lessons, ...caseStudies])('%s', (_, text) => {
  test('leaves the fates to its observers, and reads the true time only to record it', () => {
    expect(text).not.toMatch(new RegExp(`\\.(${FATES.join('|')})\\(`))
    expect(text).not.toMatch(/because\(.*true_time/)
  })
})

test.each(lessons)('%s opens with its algorithm and its source', (_, text) => {
  const { doc } = parse(text)
  expect(doc.trim().split('\n').length).toBeGreaterThan(3)
  expect(doc).toMatch(/\b\d{4}\b/)
})
