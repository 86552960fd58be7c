import { expect, test } from 'vitest'
import { isolateDirection } from './text-direction.ts'

const shown = (text) =>
  isolateDirection(text)
    .replaceAll('\u2066', '<ltr>')
    .replaceAll('\u2067', '<rtl>')
    .replaceAll('\u2069', '</>')

test.each([
  ['(12, שלום)', '<ltr>(12, <rtl>שלום</>)</>'],
  ['3 × ((12, שלום), 4)', '<ltr>3 × ((12, <rtl>שלום</>), 4)</>'],
  ['it has chosen שלום, 3 times', '<ltr>it has chosen <rtl>שלום</>, 3 times</>'],
  ['התהליך A שולח הודעה (5)', '<rtl>התהליך A שולח הודעה (5)</>'],
  ['decides שלום', '<ltr>decides <rtl>שלום</></>'],
  ['(12, X)', '(12, X)'],
])('the values in %s keep their places', (text, marked) => {
  expect(shown(text)).toBe(marked)
})
