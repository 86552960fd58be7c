import { expect, test } from 'vitest'
import { signLink } from '../../sharing/links/signed.ts'
import { readClassList } from './class-list.ts'
import { decodeText } from './intake/encodings.ts'

const ONE = signLink('p.two-phase-commit@1!do=120ms:crash:C!challenge=block-everyone')
const TWO = signLink(
  'p.two-phase-commit@1!do=1ms:isolate:P1,P2!do=2ms:lose:*!challenge=block-everyone',
)
const [A, B] = [ONE, TWO].map((link) => `https://example.org/one_machine/${link}`)
const wrap = (text, width, start = '') =>
  text.match(new RegExp(`.{1,${width}}`, 'g')).join(`\n${start}`)
const read = async (text) =>
  (await readClassList(text)).submissions.map(({ name, links }) => [name, ...links])

test.each(
  Object.entries({
    commas: `Name,Link\nZoë Li,${A}\nBo Ek,"${B}"\n`,
    'a comma in a link that is not quoted': `Name,Link\nZoë Li,${A}\nBo Ek,${B}`,
    'semicolons, a title and empty rows': `Week 3, group A;;\r\n;;\r\nLink;Note;Name\r\n${A};a, b, c;Zoë Li\r\n\r\n${B};;Bo Ek`,
    'tabs and split names': `Last name\tFirst name\tAnswer\nLi\tZoë\t${A}\nEk\tBo\t${B}`,
    'a German platform': `sep=;\nName;Vorname;Abgabe\nLi;Zoë;${A}\nEk;Bo;${B}`,
    'a form': `Timestamp,Email Address,Your name,Paste it\n1/2,z@example.org,Zoë Li,${A}\n1/3,b@example.org,Bo Ek,"${B}"`,
    'a form with questions as headings': `Timestamp,Email Address,2. What is your name?,Link\n1/2,z@example.org,Zoë Li,${A}\n1/3,b@example.org,Bo Ek,"${B}"`,
    'a heading with a remark': `Email,Name (first and last),Link\nz@example.org,Zoë Li,${A}\nb@example.org,Bo Ek,"${B}"`,
    'timestamps and unknown headings': `When,Who,Link\n2026/01/02 10:00:00 AM GMT+1,Zoë Li,${A}\n2026-01-02T10:05Z,Bo Ek,"${B}"`,
    'no header': `17,Zoë Li,${A}\n18,Bo Ek,"${B}"`,
    'a repeated header': `Name,Link\nZoë Li,${A}\nName,Link\nBo Ek,"${B}"`,
    'a Markdown code block': `\`\`\`csv\nName,Link\nZoë Li,${A}\nBo Ek,"${B}"\n\`\`\``,
    'pasted lines': `Homework\nZoë Li: ${A}.\nBo Ek <${B}>`,
    'names above links': `Zoë Li\n${A}\n\nBo Ek\n${B}`,
    'links wrapped in their cells': `Name,Link\nZoë Li,"${wrap(A, 33)}"\nBo Ek,"${wrap(B, 40, '> ')}"`,
    'links wrapped over rows': `Name,Link\nZoë Li,${wrap(A, 50)}\nBo Ek,${wrap(B, 25)}`,
    'a stray quotation mark': `Name,Link\nZoë Li,"${A}\nBo Ek,"${B}"`,
    HTML: `Name\tText\nZoë Li\t<p><a href="${A}">${A}</a></p>\nBo Ek\t${B.replaceAll('=', '&#61;')}`,
  }),
)('%s', async (_, text) => {
  expect(await read(text)).toEqual([
    ['Zoë Li', ONE],
    ['Bo Ek', TWO],
  ])
})

test('a surname and a first name without a header stay together', async () => {
  expect((await read(`Li, Zoë, ${A}\nLi, Bo, ${A}`)).map(([name]) => name)).toEqual([
    'Li, Zoë',
    'Li, Bo',
  ])
})

test('links that mail filters have rewritten', async () => {
  const encoded = encodeURIComponent(B)
  const version2 = B.replace(/[^\w./]|_/g, (sign) => `-${sign.charCodeAt(0).toString(16)}`)
  const moved = Buffer.from(B.match(/[#*]/g).join('')).toString('base64url')
  const links = [
    `https://eur01.safelinks.protection.outlook.com/?url=${encoded}&data=05%7C02&reserved=0`,
    `https://www.google.com/url?q=${encodeURIComponent(encoded)}&sa=D`,
    `https://urldefense.proofpoint.com/v2/url?u=${version2.replaceAll('/', '_')}&d=DwMF&e=`,
    `https://urldefense.com/v3/__${B.replace(/[#*]/g, '*')}__;${moved}!!Ab-c!dE$`,
  ]
  for (const link of links) expect(await read(`Name;Link\nBo;${link}`)).toEqual([['Bo', TWO]])
})

test('rows without a whole link stay, and take nothing from the next row', async () => {
  const text = `Student,ID,Link\nAl,007,\nBo,8,${A.slice(0, -9)}\nCy,9,sorry\nDi,10,https://example.org/\nEd,11,${A}`
  expect((await readClassList(text)).submissions).toEqual([
    { name: 'Al', id: '007', links: [] },
    { name: 'Bo', id: '8', links: [ONE.slice(0, -9)] },
    { name: 'Cy', id: '9', links: [] },
    { name: 'Di', id: '10', links: [] },
    { name: 'Ed', id: '11', links: [ONE] },
  ])
  expect(await read(`Al,no submission\nBo,${A}`)).toEqual([['Al'], ['Bo', ONE]])
})

test.each(
  Object.entries({
    totals: ['Name,ID,Link,Score', '', 'Total,,2,17\nClass average:,,,8.5\nMax,,,9\nMin,,,8'],
    Canvas: [
      'Student,ID,Link,Score',
      ',,Manual Posting,\n    Points Possible,,10.00,(read only)',
      '',
    ],
    'a label in another column': ['Name,ID,Link,Score', '', ',,Average,8.5\n,Total,,17'],
    notes: [
      'Name,ID,Link,Score',
      '',
      'Late work loses one point each day.,,,\nExported on 3 May, 10:00\nTotal: 3 students',
    ],
  }),
)('rows that are not students are named in a note: %s', async (_, [header, above, below]) => {
  const text = [header, above, `Al,1,${A},9`, `Bo,2,${A},8`, 'Cy,,,', below].join('\n')
  expect(await read(text)).toEqual([['Al', ONE], ['Bo', ONE], ['Cy']])
  const rows = (above || below).split('\n')
  expect((await readClassList(text)).notes[0].match(/“.+?”/g)).toHaveLength(rows.length)
})

test('a row that could be a student’s is kept, also below the totals', async () => {
  const rows = [
    ['Total,,', `Total,,${A}`, 'Max,,0', 'Average,7,', 'Total Mwangi,,', 'Median,,m@example.org'],
    ['Total,,1', 'Min,,', 'Total,,1', 'Sum,,ill', 'María de los Ángeles de la Cruz Jr.,,'],
    ['Note Somchai,,', 'Di,,Did not hand anything in this week.', ',,sorry'],
  ]
  const text = ['Name,ID,Link', ...rows.flat()].join('\n')
  expect((await read(text)).map(([name]) => name)).toEqual([
    ...['Total', 'Max', 'Average', 'Total Mwangi', 'Median', 'Min', 'Sum'],
    ...['María de los Ángeles de la Cruz Jr.', 'Note Somchai', 'Di', 'Entry 11'],
  ])
  // Without a header, a first line may be a title or a student.
  expect((await readClassList(`Al\nBo,${A}`)).notes.join()).toBe(
    'Rows that were not counted as students: “Al”.',
  )
  expect((await readClassList(`Name,Link\nBo,${A}`)).notes.join()).toBe('')
})

test('encodings, and files that are not class lists', async () => {
  expect(decodeText(Buffer.from('\ufeffZoë', 'utf16le'))).toBe('Zoë')
  expect(decodeText(Buffer.from('\ufeffZoë', 'utf16le').swap16())).toBe('Zoë')
  expect(decodeText(Buffer.from('Zoë Li', 'latin1'))).toBe('Zoë Li')
  await expect(readClassList('Name,Link\nAl,')).rejects.toThrow('no link')
  await expect(readClassList(`Al,${A}\n`.repeat(5001))).rejects.toThrow('more than 5,000 rows')
})

test('whole numbers that were saved with a decimal point, and a stray NUL', async () => {
  const text = `ID,Start time,Name,Student number,Note,Link\n1.0,,Al,1001.0,\0,${A}`
  expect((await readClassList(text)).submissions).toEqual([
    { name: 'Al', id: '1001', links: [ONE] },
  ])
})
