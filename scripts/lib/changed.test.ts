// @slow
import { expect, test } from 'vitest'
import { testsFor } from './changed.mjs'
import { readSources } from './file-graph.mjs'

const sources = readSources()
// These paths are examples, so this file does not need them.
sources.delete('scripts/lib/changed.test.ts')
const selected = (...files) => testsFor(files, sources)
const unitTests = (file) => selected(file).unit.flat()
const isWalked = (id, file) => new RegExp(selected(file).browser.at(-1).at(-1)).test(`${id}: opens`)

test('a change in one system selects its own tests and scenarios', () => {
  const file = 'src/systems/byzantine/model/algorithms.ts'
  expect(unitTests(file)).toContain('src/systems/byzantine/library.test.ts')
  expect(unitTests(file)).not.toContain('src/systems/ipc/library.test.ts')
  expect(isWalked('byzantine-generals', file)).toBe(true)
  expect(isWalked('lost-reply', file)).toBe(false)
})

test('a change in a model selects the systems that use it, and one in a scenario does not', () => {
  expect(isWalked('whole-system', 'src/systems/transactions/model/index.ts')).toBe(true)
  const lesson = 'src/systems/transactions/scenarios/two-phase-commit/lesson.ts'
  expect(isWalked('whole-system', lesson)).toBe(false)
})

test('a change in a scenario selects the shared tests that use it as an example', () => {
  const { unit, browser } = selected('src/systems/ipc/scenarios/lost-reply/document.ts')
  expect(unit[0]).toContain('src/testing/library/faults-together.test.ts')
  expect(browser[0]).toContain('e2e/themes.spec.ts')
})

test('a change in one lesson runs the suites and walks of that lesson alone', () => {
  const [whole, filtered] = selected('src/systems/ipc/scenarios/page-read/notes.ts').unit
  const isSuite = (file) => file.endsWith('/library.test.ts')
  expect(whole.filter(isSuite)).toEqual([])
  expect(filtered.filter(isSuite)).toEqual(['src/systems/ipc/library.test.ts'])
  expect(whole).toContain('src/systems/ipc/scenarios/page-read/scenario.test.ts')
  expect(whole).not.toContain('src/systems/ipc/scenarios/slow-or-dead/scenario.test.ts')
  expect(whole).not.toContain('src/testing/release/default-runs.test.ts')
  expect(filtered).toContain('src/testing/release/default-runs.test.ts')
  const pattern = new RegExp(filtered.at(-1))
  expect(['page-read', 'slow-or-dead', 'paxos'].filter((id) => pattern.test(id))).toEqual([
    'page-read',
  ])
})

test.each([
  ['alone', []],
  ['beside the page', ['src/ui/drawing/picture/scene.ts']],
  ['beside the packages', ['package.json']],
])('a lesson that has changed %s is named to every file that samples the lessons', (_, others) => {
  const { unit, browser } = selected('src/systems/ipc/scenarios/page-read/notes.ts', ...others)
  for (const [args, option, files] of [
    [
      unit.at(-1),
      '-t',
      [
        'src/systems/ipc/library.test.ts',
        'src/ui/teaching/share/handout.test.ts',
        'src/ui/views/timeline/sandbox/scene.test.ts',
      ],
    ],
    [browser.at(-1), '--grep', ['e2e/lessons/library.spec.ts']],
  ]) {
    expect(args).toEqual(expect.arrayContaining(files))
    expect(args.at(-2)).toBe(option)
    expect('page-read').toMatch(new RegExp(args.at(-1)))
  }
})

test('a scenario’s expected values select its system alone', () => {
  const file = 'src/testing/release/baseline/paxos.txt'
  expect(unitTests(file)).toContain('src/systems/consensus/library.test.ts')
  expect(unitTests(file)).not.toContain('src/systems/make/library.test.ts')
})

test('shared code selects the tests that load it, also through the registry', () => {
  const { unit, browser } = selected('src/simulation/kernel/v/send.ts')
  expect(unit[0]).toContain('src/systems/make/library.test.ts')
  expect(unit[0]).not.toContain('src/simulation/python/interpreter.test.ts')
  expect(browser).toEqual([[]])
})

test.each([
  ['src/testing/fixtures/paxos-bugs.py', 'src/many-runs/search/check.test.ts'],
  ['src/testing/release/ec74083/runs.jsonl', 'src/testing/release/compatibility.test.ts'],
  ['src/systems/consensus/scenarios/paxos/protocol.py', 'src/systems/consensus/library.test.ts'],
  ['docs/figures.md', 'src/many-runs/lab/lab.test.ts'],
  ['src/cli/main.ts', 'src/cli/main.test.ts'],
])('%s selects %s', (file, its) => expect(unitTests(file)).toContain(its))

test('a helper of the browser tests selects the files that import it', () => {
  const [specs] = selected('e2e/lessons/walk.ts').browser
  expect(specs).toContain('e2e/lessons/library.spec.ts')
  expect(specs).not.toContain('e2e/themes.spec.ts')
})

test.each(['package.json', 'vite.config.ts', 'scripts/lib/registry.mjs'])(
  '%s selects everything',
  (file) => expect(selected(file)).toEqual({ unit: [[]], browser: [[]] }),
)

test('a changed test, manual page or benchmark needs no browser', () => {
  const { unit, browser } = selected(
    'scripts/lib/setup.test.ts',
    'docs/shell.md',
    'bench/scale.bench.ts',
  )
  expect(unit[0]).toEqual(
    expect.arrayContaining(['scripts/lib/setup.test.ts', 'src/testing/manual/docs.test.ts']),
  )
  expect(browser).toEqual([])
})
