import { expect, test } from 'vitest'
import { distinctTimes, figuresIn, percentages, valueWords } from './numbers.ts'

test.each([
  ['A compile takes 3 s, the biggest', ['3 s']],
  ['after 1.4 ms.', ['1.4 ms']],
  ['2.94 Mb/s over 500 m of coax', ['2.94 Mb/s', '500 m']],
  ['32 bytes and 1,024 KB, 5 %', ['32 bytes', '1,024 KB', '5 %']],
  ['so R + W > N, W > N/2 and 2f + 1 nodes', ['R + W > N', 'W > N/2', '2f + 1']],
  ['then t = 10 ms, and balance = 5', ['10 ms']],
  ['4 machines, 3 same replies, 2 more, of 3 mails, 10 Mb/seconds', []],
])('figures with their units: %s', (text, figures) => {
  const parts = figuresIn(text)
  expect(parts.filter((_, i) => i % 2 === 1)).toEqual(figures)
  expect(parts.join('')).toBe(text)
})

test.each([
  [1, 'accesses', '1 access'],
  [1.5, 'accesses', '1.5 accesses'],
  [1, 'bytes', '1 byte'],
  [1, 'ms', '1 ms'],
  [1, 'kbit/s', '1 kbit/s'],
  [1, '%', '1 %'],
  [1, '', '1'],
])('%d of the unit “%s” is %s', (value, unit, words) => {
  expect(valueWords(value, unit)).toBe(words)
})

test('two times get as many digits as tell them apart', () => {
  expect(distinctTimes(104.62e6, 105.2e6)).toEqual(['104.6 ms', '105.2 ms'])
  expect(distinctTimes(0, 4.1406e9)).toEqual(['0 ms', '4.14 s'])
})

test('rounded percentages total 100', () => {
  expect(percentages([335, 336, 329])).toEqual([33, 34, 33])
  expect(percentages([1, 1, 1])).toEqual([34, 33, 33])
  expect(percentages([999, 1])).toEqual([100, 0])
})
