import { expect, test } from 'vitest'
import { boldParts, paragraphsOf } from './marked-text.ts'

test.each([
  'There are 2**3 slots.',
  'From 2**3 to 2**n, n**k, (n+1)**k and size**2',
  'a ** b ** c',
  'It takes **options.',
  'Call f(*args, **kwargs), and then g(**kwargs).',
  '{**a, **b} or f(x,**a,**b)',
  'Pass `**kwargs` or "**options".',
  'With **kwargs, compute 2**3, x**n or a ** b.',
  'It takes **options or **kwargs.',
  'size**n + rate**k',
  'xs[0]**n and ys[0]**n',
  'Both `**` and `**` are powers.',
  'src/**/*.py and lib/**/*.c',
])('“%s” stays as it was typed', (text) => expect(boldParts(text)).toEqual([text]))

test.each([
  ['2**3 **slots**', ['2**3 ', 'slots', '']],
  ['**2**3 slots**', ['', '2**3 slots', '']],
  ['**P1** and **2**', ['', 'P1', ' and ', '2', '']],
  ['**kwargs is a **dictionary**', ['**kwargs is a ', 'dictionary', '']],
  ['base**n is **large**', ['base**n is ', 'large', '']],
  ['**about 2**n slots**', ['', 'about 2**n slots', '']],
  ['**Note: **it waits', ['', 'Note: ', 'it waits']],
  ['**P**1, **`f`**s and **send**(x)', ['', 'P', '1, ', '`f`', 's and ', 'send', '(x)']],
  ['you type **cat a ** on W1', ['you type ', 'cat a ', ' on W1']],
  ['A **majority **is **two of three **here', ['A ', 'majority ', 'is ', 'two of three ', 'here']],
  ['re**send**s', ['re', 'send', 's']],
  ['发送**请求**给', ['发送', '请求', '给']],
])('“%s” has its bold words', (text, parts) => expect(boldParts(text)).toEqual(parts))

test('a long text of powers is read', () => {
  const text = `**kwargs${' 2**3'.repeat(400)}`
  expect(boldParts(text)).toEqual([text])
})

test('each line is a paragraph, even a repeated one', () => {
  const text = 'Rules:\r\n1. Send.\n2. Wait.\n\nPause.\n \nPause.'
  expect(paragraphsOf(text)).toEqual(['Rules:', '1. Send.', '2. Wait.', 'Pause.', 'Pause.'])
  expect(paragraphsOf('A **long\nterm** here')).toEqual(['A **long**', '**term** here'])
})
