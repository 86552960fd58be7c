// @slow
// Constraints that the compiler does not enforce: imports, determinism and size limits.

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import {
  ALLOWED_IMPORTS,
  DEPENDENCIES,
  IMPURE,
  LAYERS,
  NOT_IN_PAGE,
  PAGE,
} from './allowed-imports.ts'
import { factsOf, type Import } from './source-facts.ts'

const src = fileURLToPath(new URL('../..', import.meta.url))

const maxFileLines = 400
const maxFunctionLines = 70
const isTest = (file: string) => /\.test\.tsx?$|^testing\/|\/test-settings\.ts$/.test(file)

/** Whether `path` (no extension) is the file or lies in the folder called `name`. */
const isIn = (name: string, path: string) => {
  const parts = path.split('/')
  return name.split('/').every((part, i) => part === '*' || part === parts[i])
}
const withoutExtension = (file: string) => file.replace(/(\.d)?\.(tsx?|css|json)$/, '')

function permissionOf(file: string) {
  return Object.entries(ALLOWED_IMPORTS)
    .filter(([key]) => isIn(key, withoutExtension(file)))
    .sort(([a], [b]) => b.length - a.length)[0]
}

const resolve = (file: string, name: string) => posix.normalize(posix.join(dirname(file), name))

function importErrors(file: string, text: string): string[] {
  const found = permissionOf(file)
  const isAudit = found?.[0] === 'testing/audit' && !file.endsWith('.test.ts')
  if (isTest(file) && !isAudit) return []
  if (!found)
    return [`${file}: no permission for this folder in src/testing/source/allowed-imports.ts`]
  const [own, permission] = found
  const isAllowed = ({ name, typeOnly }: Import) => {
    if (!name.startsWith('.')) {
      return (permission.packages ?? []).some((allowed) =>
        allowed.endsWith('*') ? name.startsWith(allowed.slice(0, -1)) : name === allowed,
      )
    }
    const target = resolve(file, name)
    if (isTest(target)) return isAudit && isIn(own, target)
    if (typeOnly && permission.types?.some((allowed) => isIn(allowed, target))) return true
    const records =
      permission.imports.includes('simulation/trace') && !isIn('systems/*/records', own)
    return [own, 'base', ...permission.imports, ...(records ? ['systems/*/records'] : [])].some(
      (allowed) => isIn(allowed, withoutExtension(target)),
    )
  }
  return factsOf(file, text)
    .imports.filter((each) => !isAllowed(each))
    .map(({ name }) => `${file}: may not import ${name}`)
}

const layerOf = (file: string) => LAYERS.indexOf(file.split('/')[0])

/** The registry joins the systems, whose views are part of the page, and whose records are part of the trace. */
function upwardImports(file: string, text: string): string[] {
  if (isTest(file) || isIn('scenario/registry', file)) return []
  const own = layerOf(isIn('systems/*/view', file) ? 'ui' : file)
  const isJoined = (target: string) =>
    isIn('scenario/registry', target) || isIn('systems/*/records.ts', target)
  return factsOf(file, text)
    .imports.flatMap(({ name }) => (name.startsWith('.') ? resolve(file, name) : []))
    .filter((target) => layerOf(target) > own && !isJoined(target))
    .map((target) => `${file} → ${target}`)
}

/** The ways by which the page's own code would load a mechanism; type imports load nothing. */
function leaks(files: Map<string, string>): string[] {
  const errors: string[] = []
  const seen = new Set<string>()
  const follow = (file: string, way: string[]) => {
    if (seen.has(file)) return
    seen.add(file)
    for (const { name, typeOnly } of factsOf(file, files.get(file) ?? '').imports) {
      if (typeOnly || !name.startsWith('.')) continue
      const target = resolve(file, name)
      if (NOT_IN_PAGE.some((folder) => isIn(folder, target))) {
        errors.push([...way, file, target].join(' → '))
      } else if (files.has(target) && !target.endsWith('.worker.ts')) follow(target, [...way, file])
    }
  }
  for (const file of files.keys())
    if (PAGE.some((folder) => isIn(folder, file)) && !isTest(file)) follow(file, [])
  return errors
}

function bannedErrors(file: string, text: string): string[] {
  if (isTest(file) || IMPURE.some((folder) => isIn(folder, file))) return []
  return factsOf(file, text).banned.map(({ line, what }) => `${file}:${line}: ${what}`)
}

const linesIn = (text: string) => text.replace(/\n$/, '').split('\n').length

function sizeErrors(file: string, text: string): string[] {
  const errors: string[] = []
  if (/(^|\/)utils?(\.|\/)/.test(file)) errors.push(`${file}: a name that says nothing`)
  if (linesIn(text) > maxFileLines) errors.push(`${file}: ${linesIn(text)} lines`)
  if (isTest(file)) return errors
  for (const { name, lines } of factsOf(file, text).functions)
    if (lines > maxFunctionLines) errors.push(`${file}: ${name} has ${lines} lines`)
  return errors
}

function readSources(): Map<string, string> {
  const names = existsSync(src) ? readdirSync(src, { recursive: true, encoding: 'utf8' }) : []
  const files = names.map((name) => name.replaceAll('\\', '/')).filter((n) => /\.tsx?$/.test(n))
  return new Map(files.sort().map((file) => [file, readFileSync(posix.join(src, file), 'utf8')]))
}

const sources = readSources()
const check = (errors: (file: string, text: string) => string[]) =>
  [...sources].flatMap(([file, text]) => errors(file, text))

describe('the sources', () => {
  test('are in the layers that their README lists', () => {
    const listed = readFileSync(posix.join(src, 'README.md'), 'utf8').match(/(?<=^\| \*\*)[\w-]+/gm)
    expect(listed).toEqual(LAYERS)
    expect([...sources.keys()].filter((file) => layerOf(file) < 0)).toEqual([])
  })
  test('import downward only', () => expect(check(upwardImports)).toEqual([]))
  test('import only what their folder may', () => expect(check(importErrors)).toEqual([]))
  test('load no mechanism with the page', () => expect(leaks(sources)).toEqual([]))
  test('simulate with nothing that differs between browsers', () =>
    expect(check(bannedErrors)).toEqual([]))
  test('name the fields of records in every system', () => {
    const positional = /\btrace\.[ab]\(|\.emit\(|where: \{ [ab]:/
    const files = [...sources].filter(([file]) => isIn('systems', file) && !isTest(file))
    expect(files.filter(([, text]) => positional.test(text)).map(([file]) => file)).toEqual([])
  })
  test('export no variable, whose value the chunks of a worker would copy', () =>
    expect(check((file, text) => (/^export (let|var) /m.test(text) ? [file] : []))).toEqual([]))
  test('stay short and have telling names', () => expect(check(sizeErrors)).toEqual([]))
})

test('systems depend on existing systems, without cycles', () => {
  const follow = (name: string, path: string[]) => {
    expect(path).not.toContain(name)
    expect(DEPENDENCIES).toHaveProperty(name)
    for (const next of DEPENDENCIES[name]) follow(next, [...path, name])
  }
  for (const name of Object.keys(DEPENDENCIES)) follow(name, [])
})

// Each constraint must be able to fail, or a renamed folder or a new parser would switch it off unseen.
describe('the constraints', () => {
  test.each([
    ['base/a.ts', "import type { B } from '../simulation/trace/b.ts'"],
    ['simulation/trace/a.ts', "import { b } from '../engine/b.ts'"],
    ['simulation/engine/a.ts', "import type { B } from '../kernel/b.ts'"],
    ['simulation/engine/a.ts', "export * from '../hardware/b.ts'"],
    ['simulation/engine/a.ts', "let b: import('../kernel/b.ts').B"],
    ['simulation/kernel/a.ts', "const b = await import('../../systems/ipc/model/b.ts')"],
    ['simulation/checks/a.ts', "import '../kernel/b.ts'"],
    ['simulation/metrics/a.ts', "import '../checks/b.ts'"],
    ['analysis/a.ts', "import '../simulation/engine/b.ts'"],
    ['scenario/document/a.ts', "import '../../simulation/kernel/b.ts'"],
    ['analysis/a.ts', "import '../systems/ipc/analysis/b.ts'"],
    ['scenario/runner/a.ts', "import '../../systems/ipc/model/b.ts'"],
    ['scenario/runner/a.ts', "import '../../testing/trial.ts'"],
    ['systems/ipc/model/a.ts', "import '../../make/model/b.ts'"],
    ['systems/ipc/model/a.ts', "import '../../../simulation/kernel/process/system-calls.ts'"],
    ['systems/ipc/model/a.ts', "import type { Step } from '../../../simulation/engine/program.ts'"],
    ['systems/ipc/checks/a.ts', "import '../model/b.ts'"],
    ['systems/ipc/scenarios/a.ts', "import '../model/b.ts'"],
    ['systems/ipc/view/a.ts', "import '../model/b.ts'"],
    ['systems/ipc/index.ts', ''],
    ['systems/ipc/records.ts', "import '../make/records.ts'"],
    ['systems/ipc/records.ts', "import './model/b.ts'"],
    ['sharing/links/a.ts', "import '../../systems/ipc/scenarios/b.ts'"],
    ['ui/app/a.tsx', "import '../../simulation/kernel/b.ts'"],
    ['ui/app/a.tsx', "import '../../worker/session.ts'"],
    ['ui/app/a.tsx', "import '../../analysis/b.test.ts'"],
    ['ui/drawing/picture/a.ts', "import type { B } from '../../store/b.ts'"],
    ['ui/store/a.ts', "const b = await import('../lesson/story/b.ts')"],
    ['ui/lesson/story/a.ts', "import '../../screens/b.ts'"],
    ['worker/a.ts', "import '../ui/b.ts'"],
    ['worker/a.ts', "new URL('../ui/b.ts', import.meta.url)"],
    ['simulation/engine/a.ts', "import * as v from 'valibot'"],
    ['ui/a.ts', "import 'node:fs'"],
    ['elsewhere/a.ts', ''],
    ['testing/audit/x.ts', "import { explain } from '../../explanation/explain.ts'"],
    ['testing/audit/x.ts', "import { trial } from '../runs/trial.ts'"],
  ])('refuse %s: %s', (file, text) => expect(importErrors(file, text)).toHaveLength(1))

  test.each([
    [
      'simulation/kernel/a.ts',
      "import '../hardware/b.ts'; import './c.ts'; import '../trace/d.ts'",
    ],
    [
      'systems/make/model/a.ts',
      "import '../../ipc/model/b.ts'; import '../../../simulation/kernel/api.ts'",
    ],
    ['systems/rpc/model/extension.ts', "import './b.ts'; import '../../../simulation/kernel/b.ts'"],
    [
      'sharing/links/a.ts',
      "import 'fflate'; import 'valibot'; import '../../scenario/document/a.ts'",
    ],
    ['ui/a.tsx', "import './a.css'; import 'd3-scale'; import '../worker/client.ts'"],
    ['worker/client.ts', "import url from './simulation.worker.ts?worker&url'"],
    ['cli/main.ts', "import 'node:fs'"],
    ['simulation/kernel/a.test.ts', "import 'vitest'; import '../../systems/ipc/model/b.ts'"],
    ['simulation/kernel/a.ts', "// import '../../ui/b.ts'"],
    ['testing/audit/x.ts', "import type { Cause } from '../../explanation/explanation.ts'"],
  ])('allow %s: %s', (file, text) => expect(importErrors(file, text)).toEqual([]))

  test('see an import from a later layer, even of a type', () => {
    const text = "import type { B } from '../../analysis/b.ts'"
    expect(upwardImports('scenario/runner/a.ts', text)).toHaveLength(1)
    expect(upwardImports('sharing/links/a.ts', text)).toEqual([])
  })

  test('see a mechanism behind another file, unless it is only a type', () => {
    const files = (type: string) =>
      new Map([
        ['ui/a.ts', "import '../worker/client.ts'"],
        ['worker/client.ts', `import ${type} { B } from '../simulation/kernel/b.ts'`],
      ])
    expect(leaks(files(''))).toEqual(['ui/a.ts → worker/client.ts → simulation/kernel/b.ts'])
    expect(leaks(files('type'))).toEqual([])
  })

  test.each([
    'Math.random()',
    'Math.log(2)',
    'Math.hypot(1, 2)',
    'const { sin } = Math',
    'x = 2 ** 3',
    'x **= 3',
    'new Date()',
    'f({ Date })',
    'for await (const x of y) f(x)',
    'kernel?.Send(m)',
    'performance.now()',
    'setTimeout(f, 1)',
    'let p: Promise<void>',
    'async () => 1',
    'await f',
    'new Intl.NumberFormat()',
    'a.localeCompare(b)',
    'a.toLocaleString()',
    'for (const key in table) f(key)',
    'x as any',
    'function* client() { Reply(m) }',
    'function* client() { yield* Receive(); kernel.Send(m) }',
    'void Send(m)',
  ])('ban %s', (text) => expect(bannedErrors('simulation/kernel/a.ts', text)).not.toEqual([]))

  test.each([
    'Math.floor(x) + Math.sqrt(y) + Math.imul(1, 2)',
    'function* client() { const m = yield* Receive(); yield* Reply(m) }',
    '// a Date, a Promise, Math.random',
    "const text = 'any Date; await'",
    'report.performance = { Date: 1 }',
    'for (const [key] of table) f(key)',
  ])('leave %s alone', (text) => expect(bannedErrors('simulation/kernel/a.ts', text)).toEqual([]))

  test('count lines', () => {
    const body = (lines: number) => `function f() {\n${'f()\n'.repeat(lines - 2)}}\n`
    expect(sizeErrors('ui/a.ts', body(maxFunctionLines))).toEqual([])
    expect(sizeErrors('ui/a.ts', body(maxFunctionLines + 1))).toHaveLength(1)
    expect(sizeErrors('ui/a.ts', `const f = ${body(maxFunctionLines + 1)}`)).toHaveLength(1)
    const method = `class A {\n${body(maxFunctionLines + 1).replace('function ', '')}}`
    expect(sizeErrors('ui/a.ts', method)).toEqual([`ui/a.ts: f has ${maxFunctionLines + 1} lines`])
    const markup = `function F() {\n  return (\n<p>\n${'<b />\n'.repeat(maxFunctionLines)}</p>)\n}\n`
    expect(sizeErrors('ui/a.tsx', markup)).toEqual([])
    expect(sizeErrors('ui/a.ts', 'f()\n'.repeat(maxFileLines))).toEqual([])
    expect(sizeErrors('ui/a.ts', 'f()\n'.repeat(maxFileLines + 1))).toHaveLength(1)
    expect(sizeErrors('ui/utils.ts', '')).toHaveLength(1)
  })
})
