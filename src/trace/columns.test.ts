/** The comments beside the kinds say what `a` and `b` hold; whoever reads them as data must read the same. */
import { expect, test } from 'vitest'
import { readingOf } from './columns.ts'
import { kindInfo } from './kinds.ts'

const SOURCES = import.meta.glob(['./kinds/core.ts', '../systems/*/records.ts'], {
  eager: true,
  query: '?raw',
  import: 'default',
})
const ROW = /^ {2}\w+: \[(\d+), .*\], \/\/ (.*)$/gm

/** What a column holds, before anything is said about it: “process” of “a process that is gone”. */
function heldIn(comment: string, column: 'a' | 'b'): string {
  const said = comment.split('; ').find((part) => part.startsWith(`${column} `)) ?? ''
  return said.slice(2).split(/[,:]| that | whose | who /)[0] as string
}

function readingSaid(held: string): string {
  if (held === 'string') return 'string'
  // A logical host is a number that moves with its programs.
  const isEntity = /\b(process|host|group|entity)\b/.test(held) && !/^\d|logical host/.test(held)
  return isEntity ? 'entity' : 'other'
}

test('a column that is an entity or a string is read as one', () => {
  const rows = Object.values(SOURCES).flatMap((source) => [...source.matchAll(ROW)])
  expect(rows.length).toBeGreaterThan(250)
  const columns = rows.flatMap(([, id, comment = '']) =>
    (['a', 'b'] as const).map((column) => {
      const { as } = readingOf(Number(id), column)
      const read = as === 'entity' || as === 'string' ? as : 'other'
      const name = `${kindInfo(Number(id))?.name} ${column}`
      return { name, said: readingSaid(heldIn(comment, column)), read }
    }),
  )
  expect(columns.filter(({ said, read }) => said !== read)).toEqual([])
})
