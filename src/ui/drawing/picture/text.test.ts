import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { shapeElement } from './shapes.tsx'
import { Sketch } from './sketch.ts'
import { textWidth } from './text.ts'
import { partsOf, SIGN_PATHS } from './text-signs.ts'
import { wrapText } from './wrap-text.ts'

// The widths at 100 px are those of Liberation Sans itself.
test.each([
  ['Χαμένη απάντηση: γιατί ο διακομιστής εκτελεί την ίδια πράξη δύο φορές;', 3488, 3205],
  ['Потерянный ответ: ЩЮЖ', 1285, 1203],
  ['Příliš žluťoučký kůň, Łódź, Æsir', 1520, 1399],
])('“%s” is measured within one percent in both weights', (text, bold, regular) => {
  expect(Math.abs(textWidth(text, 100) / bold - 1)).toBeLessThan(0.01)
  expect(Math.abs(textWidth(text, 100, false) / regular - 1)).toBeLessThan(0.01)
})

test('a combining accent takes no room, and an emoji more than a square', () => {
  expect(textWidth('cafe\u0301', 100)).toBe(textWidth('café', 100))
  for (const emoji of ['🙂', '❤\ufe0f']) expect(textWidth(emoji, 100)).toBeGreaterThan(125)
})

test.each([
  'The reply is lost, and so the server executes the request a second time.',
  '返信が失われたため、サーバーは同じ要求をもう一度実行します。',
  'คำตอบสูญหายเซิร์ฟเวอร์จึงดำเนินการซ้ำอีกครั้ง',
  `writes ${'long-name-'.repeat(8)}`,
  '🙂'.repeat(30),
])('wrapped lines fit their room, and lose nothing of “%s”', (text) => {
  const lines = wrapText(text, 20, 200)
  expect(lines.length).toBeGreaterThan(1)
  for (const line of lines) expect(textWidth(line, 20)).toBeLessThanOrEqual(200.01)
  expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''))
})

function label(text, style = {}) {
  const sketch = new Sketch(400, 40)
  sketch.text([200, 20], text, { size: 20, bold: true, ...style })
  return sketch.shapes[0]
}

test.each(Object.keys(SIGN_PATHS))('%s is a path, and no font is asked for it', (sign) => {
  const svg = renderToStaticMarkup(shapeElement(label(`${sign} wrong (${sign} 2)`), 0))
  expect([...svg.matchAll(/<text.*?>(.*?)</g)].map(([, text]) => text)).toEqual([' wrong (', ' 2)'])
  expect(svg.match(/<path/g)).toHaveLength(2)
})

test.each(['start', 'middle', 'end'])(
  'anchored at its %s, a label with signs fills its box',
  (anchor) => {
    const shape = label('✕ T1 main.o ✓', { anchor })
    const [cross, words, tick] = partsOf(shape)
    const space = textWidth(' ', 20)
    expect(200 + cross.left).toBeCloseTo(shape.box.x)
    expect(words.left).toBeCloseTo(cross.left + cross.width + space)
    expect(tick.left).toBeCloseTo(words.left + words.width + space)
    expect(200 + tick.left + tick.width).toBeCloseTo(shape.box.x + shape.box.width)
  },
)

test('a sign that begins a right-to-left text stands on its right', () => {
  const [cross, words] = partsOf(label('✕ התשובה אבדה'))
  expect(cross.left).toBeGreaterThan(words.left + words.width)
})
