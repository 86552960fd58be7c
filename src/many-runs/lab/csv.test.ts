import Papa from 'papaparse'
import { expect, test } from 'vitest'
import { csv } from './csv.ts'

test('commas and quotes stay inside their cell, and no cell is a formula', () => {
  expect(
    csv(
      ['a', 'b'],
      [
        ['x, "y"', -1.5],
        [null, '=1+1'],
        [true, ''],
      ],
    ),
  ).toBe('a,b\n"x, ""y""",-1.5\n,"\'=1+1"\ntrue,\n')
})

const NAMES = ['Eve;=1+41;', 'Eve\t@A1', 'Eve\n+1', 'Eve\r-1', 'Eve;"=1"', '=1\n2', '\t=1', '-Eve']

test('no cell is a formula for a spreadsheet that splits at semicolons or tabs', () => {
  const rows = NAMES.map((name) => [name, name])
  // It takes a quote for an ordinary character unless that opens a cell, so it may split anywhere.
  const cells = csv(['name', 'id'], rows).split(/[,;\t\r\n]/)
  expect(cells.length).toBeGreaterThan(3 * NAMES.length)
  expect(cells.filter((cell) => /^"*[=+\-@]/.test(cell))).toEqual([])
})

test('numbers stay numbers, and other text stays as it is', () => {
  const row = [-1.5, 0, 1e-7, 'Zoë; Eve', 'a - b = c', '#s=1p.rpc@3!t=0.x-y']
  const { data } = Papa.parse(csv(['a'], [row]).trim(), { delimiter: ',', dynamicTyping: true })
  expect(data[1]).toEqual(row)
})
