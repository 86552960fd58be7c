import { expect, test } from 'vitest'
import { boldParts, paragraphsOf } from './marked-text.ts'

test.each([
  'There are 2**3 slots.',
  'From 2**3 to 2**n, n**k, (n+1)**k and size**2',
  'a ** b ** c',
  'It takes **options.',
])('“%s” stays as it was typed', (text) => expect(boldParts(text)).toEqual([text]))

test.each([
  ['2**3 **slots**', ['2**3 ', 'slots', '']],
  ['**2**3 slots**', ['', '2**3 slots', '']],
  ['**P1** and **2**', ['', 'P1', ' and ', '2', '']],
  ['re**send**s', ['re', 'send', 's']],
  ['发送**请求**给', ['发送', '请求', '给']],
])('“%s” has its bold words', (text, parts) => expect(boldParts(text)).toEqual(parts))

test('each line is a paragraph, even a repeated one', () => {
  const text = 'Rules:\r\n1. Send.\n2. Wait.\n\nPause.\n \nPause.'
  expect(paragraphsOf(text)).toEqual(['Rules:', '1. Send.', '2. Wait.', 'Pause.', 'Pause.'])
  expect(paragraphsOf('A **long\nterm** here')).toEqual(['A **long**', '**term** here'])
})
