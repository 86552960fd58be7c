import { createElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { BIBLIOGRAPHY } from '../../../scenario/document/bibliography/cite.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { testPage } from '../../../testing/page/page.ts'
import { linkOf } from '../../store/links/link.ts'
import { lessonSlides } from '../../teaching/share/deck/lesson-slides.ts'
import { NotesAfter } from '../../teaching/share/handout-notes.tsx'

const lesson = libraryDocument('message-exchange')
const loaded = (readings) =>
  loadDocument({ ...lesson, notes: { readings } }, { hosts: HOST_LIMITS.file })

test('every lesson has a history, and two or three readings with a reason', () => {
  for (const { id, notes } of library) {
    expect(notes.history, id).toBeDefined()
    expect([2, 3], id).toContain(new Set(notes.readings?.map(({ citation }) => citation)).size)
    for (const { why } of notes.readings) expect(why, id).toMatch(/^[A-Z].+\.$/)
  }
})

test('the bibliography has exactly the works that the lessons cite, once each', () => {
  const cited = library.flatMap(({ notes }) => notes.readings.map(({ citation }) => citation))
  const listed = Object.values(BIBLIOGRAPHY).map(({ citation }) => citation)
  expect(listed.sort()).toEqual([...new Set(cited)].sort())
})

test.each([
  'javascript:void(0)//https://example.org',
  'data:text/plain,a',
  'file:///notes.pdf',
  '//example.org',
  '10.1145/7239.7266',
  'https://',
  'doi:my notes',
  'https://example.org/my notes',
])('the address %s is refused', (url) => {
  expect(loaded([{ citation: 'A book.', url }]).sentence).toMatch(
    /readings\[0\].*url.*begins with https:\/\/ or http:\/\//,
  )
})

test('a teacher’s readings stay as typed in a link, the handout and the deck', async () => {
  const citation = '<b>A</b> **book** {metric:x}'
  const readings = [
    { citation, why: 'It is short.', url: 'http://example.org/a' },
    { citation: 'See https://example.org/b' },
  ]
  const { document } = loaded(readings)
  const { state, open } = testPage()
  await open(lesson)
  const link = encodeLink({ ...decodeLink(linkOf(state())).state, document })
  expect(decodeLink(link).state.document.notes).toEqual({ readings })

  const start = { ...state(), document }
  const handout = renderToStaticMarkup(createElement(NotesAfter, { state: start }))
  expect(handout).toContain('&lt;b&gt;A&lt;/b&gt; **book** {metric:x}')
  expect(handout.match(/href="[^"]*"/g)).toEqual(['href="http://example.org/a"'])
  const [title] = lessonSlides({ start, steps: [], end: start }, '')
  expect(title.notes).toEqual([
    'Further reading:',
    `${citation} It is short. http://example.org/a`,
    'See https://example.org/b',
  ])
})

/** The notes at the end of the handout, and those of the deck's title slide. */
async function outputsOf(readings) {
  const { document, sentence } = loaded(readings)
  expect(sentence).toBeUndefined()
  const { state, open } = testPage()
  await open(lesson)
  const start = { ...state(), document }
  const [{ notes }] = lessonSlides({ start, steps: [], end: start }, '')
  return { handout: renderToStaticMarkup(createElement(NotesAfter, { state: start })), notes }
}

test.each([
  [' https://example.org/a\n', 'https://example.org/a'],
  ['doi:10.1145/7239.7266', 'https://doi.org/10.1145/7239.7266'],
  ['DOI: 10.1002/0.CO;2-# ', 'https://doi.org/10.1002/0.CO;2-%23'],
])('the address %j leads to %s', async (url, address) => {
  const { handout, notes } = await outputsOf([{ citation: 'A book.', url }])
  expect(handout).toContain(`href="${address}"`)
  expect(notes.at(-1)).toBe(`A book. ${address}`)
})

test('an empty list of readings gets no heading', async () => {
  const { handout, notes } = await outputsOf([])
  expect(handout).not.toContain('Further reading')
  expect(notes).toEqual([])
})
