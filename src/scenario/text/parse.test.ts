import { expect, test } from 'vitest'
import { FAULT_EXAMPLES } from './keywords.ts'
import { assignmentsIn, parseText, systemIn, withoutComments } from './parse.ts'

const stepOf = (line) => parseText(`system x\n${line}`).steps[0]

test('a text has headings, steps with their captions, and an instruction', () => {
  const text =
    '\ufeffTitle: A lost reply\r\nsystem lost-reply\r\ncaption Watch S.\r\n\r\nA add 5\rcaption One.\ncaption Two.\nhide ACK, RS\n'
  expect(parseText(text)).toMatchObject({
    title: { text: 'A lost reply' },
    system: { text: 'lost-reply', line: { number: 2 } },
    instruction: 'Watch S.',
    hidden: ['ACK', 'RS'],
    steps: [{ line: { number: 5 }, start: 'plain', caption: 'One. Two.' }],
    problems: [],
  })
  expect([text, '{"system": 1}', 'system = 3'].map(systemIn)).toEqual([
    'lost-reply',
    undefined,
    undefined,
  ])
})

test('the tokens say where the words are', () => {
  const text = 'system x\n 5 ms delay the second YES from P2 to C by 10 ms # why'
  const { tokens } = parseText(text).lines[1]
  expect(
    tokens.map(({ kind, from, to }) => `${kind[0]}:${text.slice(from, to).trim()}`).join(),
  ).toBe('n:5 ms,k:delay,k:the,k:second,k:from,m:P2,k:to,m:C,k:by,n:10 ms,c:# why')
})

test.each(Object.entries(FAULT_EXAMPLES))('the example of %s is that fault', (action, line) => {
  expect(stepOf(line).act.action).toBe(action)
})

test.each([
  ['W1: ls', { act: { machine: 'W1', text: 'ls' } }],
  ['1 sec W1 $ ls', { start: 1e9, act: { machine: 'W1', text: 'ls' } }],
  ['2,5 ms crash S', { start: 2.5e6, act: { action: 'crash', target: 'S' } }],
  ['setup meanwhile A get', { start: 'meanwhile', isSetup: true }],
  ['drop DATA #2 # twice', { act: { message: { words: 'DATA #2' } } }],
  ['drop x=1', { act: { message: { words: 'x=1' } } }],
  ['drop second to P3', { act: { message: { nth: 1, words: 'second', to: 'P3' } } }],
  ['delay SET 10 by 0.3 s', { act: { message: { words: 'SET 10' }, amount: '300000000ns' } }],
  ['5 ms delay A.client/send1=50', { act: { message: { words: 'A.client/send1' }, amount: '50' } }],
  ['wait until C receives the 12th YES', { act: { event: { nth: 12, words: 'C receives YES' } } }],
  ['wait until 3 s', { start: 3e9, act: { kind: 'wait', ns: 0 } }],
  ['pause S before it sends for 5 ms', { act: { action: 'stall', target: 'S' } }],
  ['1ms.3:crash:F # why', { start: 1e6, act: { kind: 'exact', text: '1ms.3:crash:F' } }],
])('%s is read', (line, step) => {
  expect(stepOf(line)).toMatchObject(step)
})

test.each([
  'drop',
  'delay REPLY',
  'wait',
  'wait 3 days',
  '5 ms',
  'meanwhile',
  'system y',
  'drop A\0',
])('“%s” is refused with its line', (line) => {
  expect(parseText(`system x\n${line}`).problems).toEqual([
    { line: 2, sentence: expect.stringMatching(/^Line 2: .*\.$/) },
  ])
})

test('a given name wins over a keyword', () => {
  const { steps } = parseText('system x\nset names=W1:wait,W2:set\nwait ls\nset ls')
  expect(steps.map(({ act }) => act.machine)).toEqual(['wait', 'set'])
})

test('a machine named “time” keeps its lines, and a direction can still be chosen', () => {
  const { steps, time, problems } = parseText(
    'set names=W1:time\ntime ls\ntime down # why\ntime ps',
  )
  expect(problems).toEqual([])
  expect(steps.map(({ act }) => act.machine)).toEqual(['time', 'time'])
  expect(time.text).toBe('down')
})

test('values may have commas and spaces between them', () => {
  expect(assignmentsIn('pool = 4, names=W1:a, W2:b; x=“on”')).toEqual([
    'pool=4',
    'names=W1:a,W2:b',
    'x=on',
  ])
})

test('comments are removed, but a quoted # stays', () => {
  const lines = ['# a', 'title T # b', 'W1 echo "1 # 2" 😀 # c', '5 ms W1 ls # d', 'drop # e', '']
  expect(withoutComments(lines.join('\n'))).toBe('title T\nW1 echo "1 # 2" 😀\n5 ms W1 ls\ndrop\n')
  expect(withoutComments("system x\n5 ms A put it's # don't")).toBe("system x\n5 ms A put it's")
})

test.each(['W1 ', 'setup 5 ms W1 ', '5 W1 ', '5ms:type:W1:', '5ms:call:A:'])(
  'a line that begins with “%s” takes a comment',
  (start) => {
    const line = `${start}echo "1 # 2"`
    expect(withoutComments(`${line} # It's private.`)).toBe(line)
  },
)
