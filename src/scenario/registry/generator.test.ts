// The generator, on small source trees of its own.
import {
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { generateRegistry } from '../../../scripts/lib/registry.mjs'

function generated(files) {
  const source = mkdtempSync(join(tmpdir(), 'registry-'))
  onTestFinished(() => rmSync(source, { recursive: true }))
  for (const [name, content] of Object.entries(files)) {
    const path = join(source, 'systems', name)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content))
  }
  generateRegistry(source)
  const path = (list) => join(source, `scenario/registry/generated/${list}.ts`)
  const imports = (list) => readFileSync(path(list), 'utf8').match(/(?<=\.\.\/systems\/)[^"]+/g)
  return { source, path, imports }
}

const PROGRAMS = 'export const programs = []'
const LESSON = 'export function describeLesson() {}'
const withLesson = (trigger) => ({
  'a/analysis/diagram.ts': LESSON,
  'a/system.json': { lessons: { 'diagram.ts': trigger } },
})

test('files at conventional paths register themselves, each in the list of its layer', () => {
  const { imports } = generated({
    'a/model/index.ts': PROGRAMS,
    'a/model/extension.ts': "export { extension } from './calls.ts'",
    'a/scenarios/one/entry.ts': 'export const entry = {}',
    'a/scenarios/measured/two.ts': 'export const document = {}',
    'a/scenarios/measured/two.test.ts': '',
  })
  expect(imports('programs')).toEqual(['a/model/index.ts'])
  expect(imports('extension')).toEqual(['a/model/extension.ts'])
  expect(imports('scenarios')).toEqual(['a/scenarios/one/entry.ts', 'a/scenarios/measured/two.ts'])
  expect(imports('checkers')).toBeNull()
})

test('systems and lessons follow their order, and those without one come last, by name', () => {
  const system = (name, order, lessonOrder) => ({
    [`${name}/model/index.ts`]: PROGRAMS,
    [`${name}/analysis/diagram.ts`]: LESSON,
    [`${name}/system.json`]: {
      order,
      lessons: { 'diagram.ts': { order: lessonOrder, programs: ['p'] } },
    },
  })
  const { imports } = generated({
    ...system('b'),
    ...system('a'),
    ...system('c', 20, 1),
    ...system('d', 3, 2),
  })
  expect(imports('programs').map(([name]) => name)).toEqual(['d', 'c', 'a', 'b'])
  expect(imports('lessons').map(([name]) => name)).toEqual(['c', 'd', 'a', 'b'])
})

test('only a list that changes is written again', () => {
  const { source, path } = generated({ 'a/model/index.ts': PROGRAMS })
  for (const list of ['programs', 'scenarios']) utimesSync(path(list), 0, 0)
  mkdirSync(join(source, 'systems/b'))
  generateRegistry(source)
  expect(statSync(path('programs')).mtimeMs).toBe(0)
  expect(statSync(path('scenarios')).mtimeMs).toBeGreaterThan(0)
})

test.each([
  [{ 'a/system.json': '{' }, /a\/system.json: .*JSON/],
  [{ 'a/system.json': [] }, 'a/system.json: the file must be an object'],
  [{ 'a/system.json': { ordre: 1 } }, 'a/system.json: the file has no key “ordre”'],
  [{ 'a/system.json': { order: '1' } }, 'a/system.json: “order” of the file must be a number'],
  [{ 'a/system.json': { dependencies: ['b'] } }, 'a/system.json: the dependency “b”'],
  [{ 'a/system.json': { lessons: { 'diagram.ts': {} } } }, 'must be a file in analysis/'],
  [{ 'a/analysis/diagram.ts': LESSON }, 'a/system.json: analysis/diagram.ts needs a trigger'],
  [withLesson({}), 'the lesson “diagram.ts” needs “programs” or “records”'],
  [withLesson({ programs: 'p' }), 'must be a list of names'],
  [withLesson({ programs: ['p'], unless: { program: ['q'] } }), 'has no key “program”'],
  [{ 'a/checks/index.ts': 'export const checks = []' }, 'a/checks/index.ts must export “checkers”'],
  [{ 'a/scenarios/one/document.ts': '' }, 'a/scenarios/one/entry.ts must export “entry”'],
])('refuses %j', (files, message) => expect(() => generated(files)).toThrow(message))
