import { expect, test } from 'vitest'
import { type NumberRule, readNumber, readNumbers } from './typed-number.ts'

const SIZE: NumberRule = { label: 'Size', unit: 'bytes', min: 0, max: 9999, isWhole: true }
const DELAY: NumberRule = { label: 'Delay', unit: 'µs' }
const LOSS: NumberRule = { label: 'Loss', unit: '%', min: 0, max: 100 }

test.each<[string, NumberRule, number]>([
  [' 200 ', SIZE, 200],
  ['1,000', SIZE, 1000],
  ['2,500', SIZE, 2500],
  ['2.500', SIZE, 2500],
  ['1\u202f000 Bytes', SIZE, 1000],
  ['1 byte', SIZE, 1],
  ['１２', SIZE, 12],
  ['1,000', DELAY, 1000],
  ['2.544', DELAY, 2.544],
  ['0,125us', DELAY, 0.125],
  ['−2,5 μs', DELAY, -2.5],
  ['1.234,5', DELAY, 1234.5],
  ['1,234.5', DELAY, 1234.5],
  ['2e-6', DELAY, 0.000002],
  ['1,500 %', LOSS, 1.5],
  ['.5', LOSS, 0.5],
])('“%s” is read as it was meant', (typed, rule, number) => {
  expect(readNumber(typed, rule)).toBe(number)
})

test.each<[string, NumberRule, string]>([
  ['1,500', DELAY, 'Delay: “1,500” could mean 1500 or 1.5. Write one of these.'],
  ['1.000', SIZE, 'Size: “1.000” could mean 1 or 1000. Write one of these.'],
  ['', SIZE, 'Size takes a whole number from 0 to 9,999 bytes.'],
  ['2,5', SIZE, 'Size takes a whole number from 0 to 9,999 bytes, not “2,5”.'],
  ['1,000', LOSS, 'Loss takes a number from 0 to 100 %, not “1,000”.'],
  ['5 ms', DELAY, 'Delay takes a number, not “5 ms”.'],
  ['1 2', DELAY, 'Delay takes a number, not “1 2”.'],
  ['0x10', DELAY, 'Delay takes a number, not “0x10”.'],
  ['1e999', DELAY, 'Delay takes a number, not “1e999”.'],
])('“%s” is refused by the field’s label', (typed, rule, sentence) => {
  expect(readNumber(typed, rule)).toBe(sentence)
})

test.each<[string, NumberRule, number[]]>([
  ['500, 1,000, 2,500', SIZE, [500, 1000, 2500]],
  ['1 000; 2 000;', SIZE, [1000, 2000]],
  ['1,000 2,500', SIZE, [1000, 2500]],
  ['12,4,8,6,20', SIZE, [12, 4, 8, 6, 20]],
  ['100,200,300', SIZE, [100, 200, 300]],
  ['4,8', SIZE, [4, 8]],
  ['1,000', SIZE, [1000]],
  ['0,5; 1,5', LOSS, [0.5, 1.5]],
  ['0.5,1.5', LOSS, [0.5, 1.5]],
  ['5 %, 10%', LOSS, [5, 10]],
  [' ', LOSS, []],
])('the list “%s” is read as it was meant', (typed, rule, numbers) => {
  expect(readNumbers(typed, rule)).toEqual(numbers)
})

test.each<[string, NumberRule, string]>([
  ['2,500', SIZE, 'Size: “2,500” could be one number or several. Write 2500 or 2, 500.'],
  ['4,8', LOSS, 'Loss: “4,8” could be one number or several. Write 4.8 or 4, 8.'],
  ['500,1,000', SIZE, 'it is unclear where the numbers in “500,1,000” end'],
  ['500, 12,500', SIZE, 'Size takes a whole number from 0 to 9,999 bytes, not “12,500”.'],
  ['1, two', SIZE, 'not “two”.'],
])('the list “%s” is refused', (typed, rule, sentence) => {
  expect(readNumbers(typed, rule)).toContain(sentence)
})
