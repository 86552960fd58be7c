// The fields that add rules of their own to the shared reader of numbers.
import { expect, test } from 'vitest'
import { parameterOf } from '../../../scenario/document/parameters.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { writtenArgument } from '../../experimenting/act/asking.ts'
import { typedValue } from '../../experimenting/parameters/parameters.tsx'
import { readTime } from '../../lesson/story/move-form.tsx'

function parameterFrom(lesson: string, key: string, text: string): string | number {
  const document = libraryDocument(lesson)
  return typedValue(document, parameterOf(document, key, ''), text)
}

test('a parameter takes a typed number or list, and a refusal has its label', () => {
  expect(parameterFrom('lost-reply', 'opening', '200 ')).toBe(200)
  expect(parameterFrom('lost-reply', 'opening', '1,000')).toBe(1000)
  expect(parameterFrom('snapshots', 'balances', '1,000, 20, 3')).toBe('1000,20,3')
  expect(() => parameterFrom('lost-reply', 'opening', '10,000')).toThrow(/^Opening balance takes/)
  expect(() => parameterFrom('consistent-hashing', 'ring', '3, 3')).toThrow(
    /^[A-Z].* lists 3 twice/,
  )
})

test('a time has any unit, and is in ms without one', () => {
  const times = ['1,000', '2,5 S ', '1 500 µs', '93.919108ms'].map((each) => readTime(each, 'Time'))
  expect(times).toEqual([1e9, 2.5e9, 1.5e6, 93_919_108])
  expect(readTime('1,500', 'Time')).toMatch(/^Time: “1,500” could mean 1500 or 1.5/)
})

test('an operation’s number is rewritten for its call, and a word stays', () => {
  const amount = { name: 'amount', usual: '10', range: [0, 9999] } as const
  expect(writtenArgument(amount, ' 1 000')).toBe('1000')
  expect(writtenArgument({ name: 'share', usual: '1.0', type: 'decimal' }, '2,5')).toBe('2.5')
  expect(writtenArgument({ name: 'value', usual: 'x' }, '1,000')).toBe('1,000')
  expect(writtenArgument({ ...amount, takesAnyWord: true }, 'many')).toBe('many')
  expect(writtenArgument(amount, '1.000')).toEqual({
    problem: expect.stringContaining('1 or 1000'),
  })
})
