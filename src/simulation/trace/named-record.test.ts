import { expect, test } from 'vitest'
import { expectCompileErrors } from '../../testing/source/compile.ts'
import { Emissions } from '../engine/emissions.ts'
import { namedFields, number, stored } from './declaration.ts'
import { EVERY_KIND, kindNumber } from './named-record.ts'

/** Writes a record, and returns its columns and the same fields as a check reads them. */
function roundTrip(kind, fields) {
  const emissions = new Emissions('nothing', null, false)
  const read = []
  emissions.observe([kindNumber(kind)], (record) => {
    const named = Object.fromEntries(Object.keys(fields).map((name) => [name, record[name]]))
    read.push({ type: record.type, columns: [record.a, record.b], named })
  })
  emissions.string('first')
  emissions.record(kind, 1, fields)
  return read[0]
}

test.each([
  ['sendClose', { result: 'noAnswer', contents: 32 }, [2, 32]],
  ['sendOpen', { destination: -1, contents: 0 }, [-1, 0]],
  ['note', { line: 'hello' }, [0, 1]],
  ['granted', { start: 8, bytes: 512, rights: 'write' }, [8, 2050]],
  ['moveRange', { start: 0, bytes: 5, isWrite: true }, [0, 11]],
  ['tally', { taps: 6, accepted: 1, filtered: 2, other: 3 }, [6, 1 | (2 << 10) | (3 << 20)]],
  ['hostNews', { manager: 4, load: -1, freeKB: -1 }, [4, -1]],
  ['change:state', { before: 'ready', after: 'running' }, [1, 2]],
])('%s keeps its released columns and reads back by name', (type, named, columns) => {
  expect(roundTrip(type, named)).toEqual({ type, columns, named })
})

test('a third field needs a place', () => {
  const fields = { x: number(), y: number(), z: number() }
  expect(() => namedFields('moved', fields)).toThrow('The record moved has no column left for z.')
})

test('fields may not overlap', () => {
  const fields = { x: number(), y: number(), z: stored(number(), 'b', 65536) }
  expect(() => namedFields('moved', fields)).toThrow('The fields y and z of moved overlap.')
})

test('the compiler refuses unknown kinds, fields and words', () => {
  const source = `import { Emit } from '../kernel/process/observer-calls.ts'
    import { number, point } from './declaration.ts'
    import type { FoldContext } from './fold.ts'
    declare const context: FoldContext
    Emit('orderSent', { recipient: 3, path: '1' })
    Emit(123456, null) // 2345
    Emit('orderSent', { recipient: 3, path: 42 }) // 2322
    Emit('orderSent', { recipient: 3 }) // 2741
    Emit('generalDecided', { order: 'wait' }) // 2322
    Emit('received', { receiver: 7 }) // 2322
    context.on('orderSent', ({ recipient, path }) => [recipient, path] satisfies [number, string])
    context.on('orderSent', ({ a }) => a) // 2339
    context.on('sendClose', ({ result }) => result === 'done') // 2367
    point(9000, 'message', 'process', { time: number() }) // 2322`
  expectCompileErrors(import.meta.url, source)
})

test('each fold over every kind sees each record once, beside the folds of that kind', () => {
  const emissions = new Emissions('nothing', null, false)
  const seen = [[kindNumber('note')], EVERY_KIND, EVERY_KIND].map((kinds) => {
    const own = []
    emissions.observe(kinds, ({ kind }) => own.push(kind))
    return own
  })
  for (const kind of EVERY_KIND) emissions.emit(kind, 0)
  expect(seen).toEqual([[kindNumber('note')], EVERY_KIND, EVERY_KIND])
})
