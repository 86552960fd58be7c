// @slow
import { expect, test } from 'vitest'
import { markSampleList, RIGHT, read, WRONG, zip } from '../../testing/samples/class-lists.ts'
import { Decoder, ENCODINGS } from './intake/encodings.ts'

const verdicts = async (input) =>
  (await markSampleList(input)).map(({ name, verdict }) => `${name}: ${verdict}`)
const cell = (text, attributes = '') => `<t:table-cell ${attributes}>${text}</t:table-cell>`
const sheet = (name, ...rows) =>
  `<t:table t:name="${name}" t:style-name="${name}">${[cell('Name') + cell('Link'), ...rows].map((row) => `<t:table-row>${row}</t:table-row>`).join('')}</t:table>`
const ods = (content, more) => ({
  'a.ods': zip({
    mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
    'content.xml': content,
    ...more,
  }),
})
const comment = (text) =>
  `<o:annotation><d:date>2026</d:date><x:p><x:a l:href="${text}">${text}</x:a></x:p></o:annotation>`

test('comments are neither names nor answers', async () => {
  const inputs = [
    ods(sheet('A', cell(`${comment('Late')}Ada`) + cell(RIGHT), cell('Bo') + cell(comment(RIGHT)))),
    `<table><tr><td>Name<td>Link<tr><td>Ada<td>${RIGHT}<tr><td>Bo<td><comment>${RIGHT}</comment></table>`,
    { 'Ada.txt': RIGHT, 'Bo.odt': zip({ mimetype: 'text', 'content.xml': comment(RIGHT) }) },
  ]
  for (const input of inputs) expect(await verdicts(input)).toEqual(['Ada: solved', 'Bo: no link'])
})

test('a hidden sheet is listed, and not marked', async () => {
  const style = '<s:style s:name="Drafts"><s:table-properties t:display="false"/></s:style>'
  const input = ods(
    style + sheet('A', cell('Ada') + cell(RIGHT)) + sheet('Drafts', cell('Ada') + cell(WRONG)),
  )
  expect(await verdicts(input)).toEqual(['Ada: solved'])
  expect((await read(input)).notes).toEqual(['Hidden sheets were not marked: “a.ods, Drafts”.'])
})

test('partners share a merged cell, and a workbook may lie anywhere in its package', async () => {
  const rows = [['Name', 'Link'], ['Ada', RIGHT], ['Cy'], ['Bo']].map(
    (row) => `<row>${row.map((text) => `<c t="str"><v>${text}</v></c>`).join('')}</row>`,
  )
  const inputs = [
    {
      'a.xlsx': zip({
        '_rels/.rels': '<Relationship Type="x/officeDocument" Target="/book.xml"/>',
        'book.xml': '<sheet name="A" r:id="r"/>',
        '_rels/book.xml.rels': '<Relationship Id="r" Target="a.xml"/>',
        'a.xml': `${rows.join('')}<mergeCell ref="B2:B3"/>`,
      }),
    },
    ods(
      sheet(
        'A',
        cell('Ada') + cell(RIGHT, 't:number-rows-spanned="2"'),
        `${cell('Cy')}<t:covered-table-cell>${WRONG}</t:covered-table-cell>`,
        cell('Bo'),
      ),
    ),
    `<table><tr><td>Name<td>Link<tr><td>Ada<td rowspan=2>${RIGHT}<tr><td>Cy<tr><td>Bo</table>`,
  ]
  for (const input of inputs)
    expect(await verdicts(input)).toEqual(['Ada: solved', 'Cy: solved', 'Bo: no link'])
})

test('a password is named as the cause', async () => {
  await expect(read(ods('x', { 'META-INF/manifest.xml': '<m:encryption-data/>' }))).rejects.toThrow(
    'password',
  )
  await expect(read({ 'a.xlsx': Buffer.from('d0cf11e0a1b11ae1', 'hex') })).rejects.toThrow(
    'password',
  )
})

test('a link in a Word field counts, unless it was deleted', async () => {
  const field = `HYPERLINK "${RIGHT.replace('#', '" \\l "')}"`
  const docx = (xml) => zip({ 'word/document.xml': xml })
  const simple = `<w:fldSimple w:instr='${field}'/>`
  expect(
    await verdicts({
      'Ada.docx': docx(
        `<w:fldChar/><w:instrText>${field.slice(0, 50)}</w:instrText><w:instrText>${field.slice(50)}</w:instrText><w:fldChar/><w:t>mine</w:t>`,
      ),
      'Bo.docx': docx(simple),
      'Cy.docx': docx(`<w:del>${simple}</w:del>`),
    }),
  ).toEqual(['Ada: solved', 'Bo: solved', 'Cy: no link'])
})

test('a link in a Brightspace comment flags its author', async () => {
  expect(
    await markSampleList({
      '41-9 - Ada Quill - Oct 5, 2026 1000 AM/a.txt': 'See my comment.',
      '42-9 - Bo Marsh - Oct 5, 2026 1000 AM/a.txt': WRONG,
      'index.html': `<table><tr><td>Quill, Ada<tr><td>a.txt<td>Comments:<br>${RIGHT}<tr><td>Marsh, Bo</table>`,
    }),
  ).toMatchObject([
    { verdict: 'no link', review: expect.stringMatching('index.html') },
    { review: '' },
  ])
})

test('a header with a cell too many is repaired or reported, and no link becomes an id', async () => {
  const list = `Name,Username,Link\nAda Quill,aq,${RIGHT}`
  expect((await read(`data:text/csv;charset=utf-8,${list}`)).submissions).toMatchObject([
    { name: 'Ada Quill', id: 'aq' },
  ])
  expect(await read(`Export,${list}`)).toMatchObject({
    submissions: [{ id: '' }],
    notes: [expect.stringMatching('header may not fit')],
  })
})

test.each([
  ['Šárka O’Quill', '\x8a\xe1rka O\x92Quill', undefined],
  ['Ада', '\xc0\xe4\xe0', 'windows-1251'],
  ['あだ', '\x82\xa0\x82\xbe', 'shift-jis'],
])('a guessed encoding is reported, and can be changed: %s', async (name, bytes, encoding) => {
  const input = { 'a.csv': Buffer.from(`Name,Link\n${bytes},${RIGHT}`, 'latin1') }
  expect((await read(input)).notes.join()).toMatch('guessed: windows-1252')
  expect((await read(input, {}, { encoding })).submissions[0].name).toBe(name)
})

test('names in an archive from Windows keep their letters', async () => {
  const packed = Buffer.from(zip({ 'JXrgen.txt': RIGHT, 'Bo.txt': WRONG })).toString('latin1')
  const list = await read({
    'a.zip': Buffer.from(packed.replaceAll('JXrgen', 'J\x81rgen'), 'latin1'),
  })
  expect(list.submissions[0].name).toBe('Jürgen')
  expect(list.notes.join()).toMatch('guessed: cp437')
})

test.each(Object.keys(ENCODINGS))('%s can be decoded, and leaves Unicode alone', (encoding) => {
  expect(new Decoder(encoding).decode(Uint8Array.of(65, 0xc0, 0xc0))).toMatch(/^A\P{ASCII}/u)
  expect(new Decoder(encoding).decode(Buffer.from('Zoë'))).toBe('Zoë')
})

test.each(['\r\n', '\0'.repeat(70_000)])('bytes after an archive are ignored (%#)', async (end) => {
  const archive = zip({ 'Ada.txt': RIGHT, 'Bo.txt': WRONG })
  const list = await read({ 'a.zip': Buffer.concat([archive, Buffer.from(end)]) })
  expect(list.submissions.map(({ name }) => name)).toEqual(['Ada', 'Bo'])
})

test('an archive’s paths may be absolute, because nothing is written to them', async () => {
  const list = await read({ 'a.zip': zip({ '/Ada.txt': RIGHT, '/Bo.txt': WRONG }) })
  expect(list.submissions.map(({ name }) => name)).toEqual(['Ada', 'Bo'])
})

test('UTF-16 without a byte order mark is named as the likely cause', async () => {
  const file = Buffer.from(`Name,Link\nJürgen Groß,${RIGHT}`, 'utf16le')
  await expect(read({ 'a.csv': file })).rejects.toThrow(/UTF-16 .* Save it as UTF-8/)
})
