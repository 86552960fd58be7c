import { expect, onTestFinished, test } from 'vitest'
import { Kind } from '../../simulation/trace/kinds.ts'
import { rejectDuplicateDeclarations } from './declarations.ts'
import { rejectDuplicates } from './duplicates.ts'
import { checkers } from './generated/checkers.ts'
import { LESSONS } from './generated/lessons.ts'
import { metrics } from './generated/metrics.ts'
import { programs } from './generated/programs.ts'
import { protocol } from './generated/protocol.ts'
import { datagrams, records } from './generated/records.ts'
import { PROGRAMS } from './programs.ts'

test.each([
  ['record kind', records, records.chorus],
  ['packet type', datagrams, { PORT_RESULT: 254 }],
  ['packet type', datagrams, { ANOTHER: datagrams.chorus.PORT_RESULT }],
  ['message code', protocol, protocol.chorus],
  ['program', programs, programs.chorus],
  ['check', checkers, checkers.chorus],
  ['metric', metrics, metrics.chorus],
])('a duplicate %s names both systems', (what, bySystem, table) => {
  bySystem.copy = table
  onTestFinished(() => delete bySystem.copy)
  expect(rejectDuplicateDeclarations).toThrow(
    new RegExp(`^The ${what} “.+” is declared by both chorus and copy`),
  )
})

test('a duplicate within one system names it', () => {
  expect(() => rejectDuplicates('id', { a: [1], b: [2, 2] }, (ids) => ids)).toThrow(
    'The id “2” is declared twice by b.',
  )
})

test('lesson triggers name programs that exist', () => {
  const named = LESSONS.flatMap(({ programs = [], unless }) => [
    ...programs,
    ...(unless?.programs ?? []),
  ])
  expect(named.filter((name) => !PROGRAMS.has(name))).toEqual([])
})

test('a duplicate record id names both systems', () => {
  const [name] = Object.keys(records.chorus)
  records.copy = { another: records.chorus[name] }
  Kind.another = Kind[name]
  onTestFinished(() => delete records.copy && delete Kind.another)
  expect(rejectDuplicateDeclarations).toThrow(
    `The record id “${Kind[name]}” is declared by both chorus and copy`,
  )
})
