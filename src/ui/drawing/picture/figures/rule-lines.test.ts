import { expect, onTestFinished, test } from 'vitest'
import { linesOf } from './rule-lines.ts'

const broken = (text, room) => linesOf([{ text }], room).map(({ from, to }) => text.slice(from, to))
const CHINESE = '收到请求以后，先把（存款）写入日志，然后再发送确认。'

test('a line never breaks between a number and its unit', () => {
  expect(broken('for 1000 ms.', 4.5)).toEqual(['for ', '1000 ms.'])
})

test.each([
  'Keep the locks until you know the decision.',
  CHINESE,
  'ส่งคำขอซ้ำจนกว่าจะได้รับคำตอบแล้วหยุด',
  'שלח DEPOSIT עד שמגיע ACK, ואז עצור.',
  'Call a_name_that_is_wider_than_the_column.',
])('the lines of “%s” fit their room, and spell it', (text) => {
  const lines = linesOf([{ text }], 8, 2)
  expect(lines.length).toBeGreaterThan(1)
  expect(lines.filter(({ width }, i) => width > (i === 0 ? 6 : 8))).toEqual([])
  expect(broken(text, 8).join('')).toBe(text)
})

test('Chinese punctuation stays with its word', () => {
  for (let room = 5; room < 20; room++)
    expect(broken(CHINESE, room).filter((line) => /^[，。）]|（$/.test(line))).toEqual([])
})

test('Chinese is broken into lines in a browser that cannot find its words', () => {
  const segmenter = Object.getOwnPropertyDescriptor(Intl, 'Segmenter')
  onTestFinished(() => Object.defineProperty(Intl, 'Segmenter', segmenter))
  delete Intl.Segmenter
  expect(linesOf([{ text: CHINESE }], 8).filter(({ width }) => width > 8)).toEqual([])
  expect(broken(CHINESE, 8).join('')).toBe(CHINESE)
})
