// @slow
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { firstNonLinearizable } from '../../trace/linearizable.ts'
import { serialize } from './serializable.ts'

/** Every ordering of every subset. */
function arrangements(items) {
  return [
    [],
    ...items.flatMap((item, i) =>
      arrangements(items.toSpliced(i, 1)).map((rest) => [item, ...rest]),
    ),
  ]
}
const lastWrite = (accesses, key) =>
  accesses.findLast((each) => each.kind === 'write' && each.key === key)?.value ?? 0
const isLegal = (accesses) =>
  accesses.every(
    ({ kind, key, value }, i) => kind === 'write' || value === lastWrite(accesses.slice(0, i), key),
  )
const kind = fc.constantFrom('read', 'write')
const value = fc.nat(2)

async function expectAgreement(arbitrary, fast, bruteForce) {
  const answers = []
  const agrees = fc.property(arbitrary, (input) => {
    answers.push(bruteForce(input))
    return fast(input) === answers.at(-1)
  })
  await fc.assert(agrees, { seed: 1, numRuns: 2000 })
  for (const answer of [true, false])
    expect(answers.filter((each) => each === answer).length).toBeGreaterThan(300)
}

test('linearizability agrees with brute force', async () => {
  const operation = fc
    .record({ kind, value, start: fc.nat(8), lasts: fc.option(fc.nat(5), { freq: 4 }) })
    .map(({ lasts, ...rest }) => ({ ...rest, end: lasts === null ? null : rest.start + lasts }))
  await expectAgreement(
    fc.array(operation, { minLength: 3, maxLength: 5 }),
    (history) => firstNonLinearizable(history, 0) === null,
    (history) =>
      arrangements(history).some(
        (order) =>
          history.every((each) => each.end === null || order.includes(each)) &&
          order.every((a, i) => order.slice(i).every((b) => b.end === null || b.end >= a.start)) &&
          isLegal(order),
      ),
  )
})

test('failed writes may appear late, but a read may not go back', () => {
  const history = Array.from({ length: 100 }, (_, i) => ({
    kind: 'write',
    value: i + 1,
    start: i,
    end: null,
  }))
  const read = (value, start) => ({ kind: 'read', value, start, end: start + 1 })
  history.push(read(0, 200), read(7, 202))
  expect(firstNonLinearizable(history, 0)).toBeNull()
  expect(firstNonLinearizable([...history, read(0, 204)], 0)).toEqual(read(0, 204))
})

const initial = { x: 0, y: 0 }

test('serializability agrees with brute force', async () => {
  const transaction = fc.record({
    outcome: fc.constantFrom('committed', 'committed', 'aborted', 'unknown'),
    accesses: fc.array(fc.record({ kind, value, key: fc.constantFrom('x', 'y') }), {
      maxLength: 3,
    }),
  })
  await expectAgreement(
    fc.tuple(fc.array(transaction, { minLength: 2, maxLength: 5 }), fc.option(value, { freq: 2 })),
    ([history, x]) =>
      serialize(history, { initial, final: x === null ? {} : { x } }).result === 'serializable',
    ([history, x]) =>
      arrangements(history.filter(({ outcome }) => outcome !== 'aborted')).some((order) => {
        const accesses = order.flatMap((each) => each.accesses)
        const complete = history.every(
          (each) => each.outcome !== 'committed' || order.includes(each),
        )
        return complete && isLegal(accesses) && (x === null || lastWrite(accesses, 'x') === x)
      }),
  )
})

test('write skew is not serializable, and an exhausted search is undecided', () => {
  const skew = ['xy', 'yx'].map(([read, written]) => ({
    outcome: 'committed',
    accesses: [
      { kind: 'read', key: read, value: 0 },
      { kind: 'write', key: written, value: 1 },
    ],
  }))
  expect(serialize(skew, { initial }).result).toBe('not serializable')
  expect(serialize(skew, { initial, statesMax: 1 }).result).toBe('undecided')
})
