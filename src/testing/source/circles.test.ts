// No file needs another that needs it: neither could be understood, or tested, first. That both speak of a type is no
// such need, nor is a file that is loaded when it is wanted.
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, posix } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'

const src = fileURLToPath(new URL('../..', import.meta.url))
const IMPORT = /^(?:import|export) (?!type )(?:[^'"]*? from )?'(?<name>\.[^']+)'/gm
const TYPES_ALONE = /\{(?:\s*type [^,}]+,?)+\s*\}/

type Sources = ReadonlyMap<string, string>

function needs(file: string, text: string): string[] {
  return [...text.matchAll(IMPORT)]
    .filter(([statement]) => !TYPES_ALONE.test(statement))
    .map(({ groups }) => posix.join(dirname(file), groups?.name ?? ''))
}

function circles(files: Sources): string[] {
  const found: string[] = []
  const done = new Set<string>()
  const follow = (file: string, way: readonly string[]): void => {
    const since = way.indexOf(file)
    if (since >= 0) found.push([...way.slice(since), file].join(' → '))
    if (since >= 0 || done.has(file)) return
    for (const next of needs(file, files.get(file) ?? ''))
      if (files.has(next)) follow(next, [...way, file])
    done.add(file)
  }
  for (const file of files.keys()) follow(file, [])
  return found
}

function sources(): Sources {
  const names = readdirSync(src, { recursive: true, encoding: 'utf8' })
  const files = names.map((name) => name.replaceAll('\\', '/')).filter((n) => /\.tsx?$/.test(n))
  return new Map(files.sort().map((file) => [file, readFileSync(posix.join(src, file), 'utf8')]))
}

test('no file needs another that needs it', () => expect(circles(sources())).toEqual([]))

test.each([
  ["import { a } from './a.ts'", 1],
  ["import {\n  type A,\n  a,\n} from './a.ts'", 1],
  ["export { a } from './a.ts'", 1],
  ["import './a.ts'", 1],
  ["import type { A } from './a.ts'", 0],
  ["import { type A, type B } from './a.ts'", 0],
  ["const a = await import('./a.ts')", 0],
])('%s makes a circle %i times', (statement, times) => {
  const files = new Map([
    ['kernel/a.ts', "import { b } from './b.ts'"],
    ['kernel/b.ts', "import { c } from './c.ts'"],
    ['kernel/c.ts', statement],
  ])
  const circle = 'kernel/a.ts → kernel/b.ts → kernel/c.ts → kernel/a.ts'
  expect(circles(files)).toEqual(Array(times).fill(circle))
})
