// @slow
import { expect, test } from 'vitest'
import {
  brief,
  csv,
  link,
  markSampleList,
  OTHER,
  RIGHT,
  read,
  TASK,
  WRONG,
  zip,
} from '../../testing/samples/class-lists.ts'

/** Ada's answer is right and Bo's wrong. */
const both = (row) => [row('Ada Quill', 41, RIGHT, 'ada'), row('Bo Marsh', 42, WRONG, 'bo')]
const table = (header, row) => csv(header, ...both(row))
const archive = (entry) => ({ 'all.zip': zip(Object.fromEntries(both(entry))) })
const canvasPage = (name, url) =>
  `<!DOCTYPE html><html><head><meta http-equiv="Refresh" content="0; url=${url}"><title>HW: 5: ${name}</title></head><body><a href="${url}">Open</a></body></html>`
const receipt = (name, user, url) =>
  `Name: ${name} (${user})\nAssignment: HW5\nDate Submitted: Monday, 5 October 2026 10:00:00 o'clock BST\n\nSubmission Field:\n<p>${url}</p>\n\nComments:\nNone.\n\n`
const text = (value) => `<c t="inlineStr"><is><t>${value}</t></is></c>`
const workbook = (rows, more = {}, after = '') =>
  zip({
    'xl/workbook.xml': '<workbook><sheets><sheet name="A" r:id="r1"/></sheets></workbook>',
    'xl/_rels/workbook.xml.rels': '<R><Relationship Id="r1" Target="worksheets/a.xml"/></R>',
    'xl/worksheets/a.xml': `<worksheet>${rows.map((row) => `<row>${row}</row>`).join('')}${after}</worksheet>`,
    ...more,
  })
const TIME = '10/5/26 10:00:00'
const FORMS = 'ID,Start time,Completion time,Email,Name'
const [NUMBERS, NONE] = [
  ['41', '42'],
  ['', ''],
]
const MAILS = ['ada@example.edu', 'bo@example.edu']
const PARTICIPANTS = ['Participant 41', 'Participant 42']

test.each(
  Object.entries({
    'an answer, then the task': [
      NONE,
      table('Name,Answer', (name, _, url) => [name, `Mine: ${url} (for ${TASK})`]),
    ],
    'Moodle’s worksheet, with the solution in the feedback': [
      PARTICIPANTS,
      table('Identifier,Full name,Online text,Feedback comments', (name, id, url) => [
        `Participant ${id}`,
        name,
        `<p>${url}</p>`,
        `Compare ${RIGHT}`,
      ]),
    ],
    'Moodle’s worksheet in Portuguese': [
      ['Participante 41', 'Participante 42'],
      table(
        'Identificador,Nome completo,Endereço de email,Texto online,Comentários de feedback',
        (name, id, url, user) => [`Participante ${id}`, name, `${user}@example.edu`, url, ''],
      ),
    ],
    'headings in an unknown language': [
      MAILS,
      table('Aikaleima,Osoite,Opiskelija,Vastaus,Palaute', (name, _, url, user) => [
        TIME,
        `${user}@example.edu`,
        name,
        url,
        RIGHT,
      ]),
    ],
    'Moodle’s quiz responses': [
      MAILS,
      table(
        'Last name,First name,Email address,Question 1,Response 1,Right answer 1',
        (name, _, url, user) => [
          ...name.split(' ').reverse(),
          `${user}@example.edu`,
          `Solve ${TASK}`,
          url,
          RIGHT,
        ],
      ),
    ],
    'Canvas’s student analysis, with the task in a heading and another question': [
      NUMBERS,
      table(
        `name,id,sis_id,500: Your other link,501: Solve ${TASK} and paste your link.,1.0`,
        (name, id, url) => [name, id, `s${id}`, OTHER, url, 0],
      ),
    ],
    'Google Forms, with the task in a heading': [
      MAILS,
      table(
        `Timestamp,Email Address,Name,Solve ${TASK} and paste your link`,
        (name, _, url, user) => [TIME, `${user}@example.edu`, name, url],
      ),
    ],
    'Google Forms, “Name and surname”, zipped': [
      MAILS,
      {
        'form.csv.zip': zip({
          'form.csv': table(
            'Timestamp,Email Address,Team name,Name and surname,Link',
            (name, _, url, user) => [TIME, `${user}@example.edu`, 'Red', name, url],
          ),
        }),
      },
    ],
    'Microsoft Forms, anonymous': [
      ['s41', 's42'],
      table(`${FORMS},Your name,Student number,Link`, (name, id, url) => [
        id - 40,
        TIME,
        TIME,
        'anonymous',
        '',
        name,
        `s${id}`,
        url,
      ]),
    ],
    'Microsoft Forms, an anonymous quiz': [
      ['s41', 's42'],
      table(
        `${FORMS},Total points,Quiz feedback,Full name,Points - Full name,Student ID number,Points - Student ID number,Link,Feedback - Link`,
        (name, id, url) => [
          id - 40,
          TIME,
          TIME,
          'anonymous',
          'anonymous',
          0,
          '',
          name,
          0,
          `s${id}`,
          0,
          url,
          RIGHT,
        ],
      ),
    ],
    'Microsoft Forms, as a workbook': [
      MAILS,
      {
        'form.xlsx': workbook(
          [
            [...FORMS.split(','), 'Link'],
            ...both((name, id, url, user) => [id, TIME, TIME, `${user}@example.edu`, name, url]),
          ].map((row) => row.map(text).join('')),
        ),
      },
    ],
    'a workbook with shared strings, padded numbers and hyperlinks': [
      ['0041', '0042'],
      {
        'list.xlsx': workbook(
          [
            ['Name', 'ID', 'Link'].map(text).join(''),
            ...both(
              (_, id) => `<c t="s"><v>${id - 41}</v></c><c s="1"><v>${id}.0</v></c>${text('here')}`,
            ),
          ],
          {
            'xl/sharedStrings.xml':
              '<sst><si><r><t>Ada </t></r><r><t>Quill</t></r></si><si><t>Bo Marsh</t><rPh><t>bo</t></rPh></si></sst>',
            'xl/styles.xml':
              '<s><numFmt numFmtId="164" formatCode="0000"/><cellXfs><xf/><xf numFmtId="164"/></cellXfs></s>',
            'xl/worksheets/_rels/a.xml.rels':
              '<R><Relationship Id="h" Target="https://example.org/"/></R>',
          },
          both(
            (_, id, url) =>
              `<hyperlink ref="C${id - 39}" r:id="h" location="${url.split('#')[1]}"/>`,
          ).join(''),
        ),
      },
    ],
    'an OpenDocument spreadsheet': [
      NONE,
      {
        'list.ods': zip({
          mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
          'content.xml': `<t:table>${[['Name', 'Link'], ...both((name, _, url) => [name, url])].map((row) => `<t:table-row>${row.map((cell) => `<t:table-cell><x:p>${cell}</x:p></t:table-cell>`).join('<t:table-cell t:number-columns-repeated="3"/>')}</t:table-row>`).join('')}</t:table>`,
        }),
      },
    ],
    'an HTML table': [
      NUMBERS,
      {
        'list.xls': `<table><tr><th>Name<th>ID<th>Link${both((name, id, url) => `<tr><td>${name}<td>${id}<td><a href="${url}">${url.slice(0, 40)}…</a>`).join('')}</table>`,
      },
    ],
    'a report as JSON': [
      NUMBERS,
      {
        'list.json': JSON.stringify([
          both((name, idnumber, response1) => ({ name, idnumber, response1 })),
        ]),
      },
    ],
    'a list for each group': [
      NUMBERS,
      Object.fromEntries(
        both((name, id, url) => [`${id}.csv`, csv('Name,ID,Link', [name, id, url])]),
      ),
    ],
    'the task above the header': [
      NONE,
      `Homework ${TASK},\n${table('Name,Link', (name, _, url) => [name, url])}`,
    ],
    'the task above pasted lines': [
      NONE,
      `Task: ${TASK}\n${both((name, _, url) => `${name} ${url}`).join('\n')}`,
    ],
    'Canvas’s submissions': [
      NUMBERS,
      archive((name, id, url, user) => [
        `${user}_${id > 41 ? 'LATE_' : ''}${id}_link.html`,
        canvasPage(name, url),
      ]),
    ],
    'Moodle’s submissions': [
      PARTICIPANTS,
      archive((name, id, url) => [
        `${name}_${id}_assignsubmission_onlinetext/onlinetext.html`,
        `<!DOCTYPE html><p>${url.replace('crash', '<b>crash</b>')}</p>`,
      ]),
    ],
    'Blackboard’s submissions': [
      ['ada_1', 'bo_1'],
      archive((name, _, url, user) => [
        `HW_5_${user}_1_attempt_2026-10-05-10-00-00.txt`,
        receipt(name, `${user}_1`, url),
      ]),
    ],
    'Blackboard’s receipts, joined': [
      ['ada', 'bo'],
      both((name, _, url, user) => receipt(name, user, url)).join(''),
    ],
    'Brightspace’s submissions': [
      NUMBERS,
      {
        'index.html': `<html>${RIGHT}`,
        ...archive((name, id, url) => [`${id}-900 - ${name} - Oct 5, 2026 1000 AM/link.txt`, url]),
      },
    ],
    'a folder for each student, with a document in an archive': [
      NONE,
      archive((name, _, url) => [
        `hw/${name}/work.zip`,
        zip({
          'a.docx': zip({
            'word/document.xml': `<w:p><w:t>${url.slice(0, 50)}</w:t><w:t>${url.slice(50)}</w:t></w:p>`,
          }),
        }),
      ]),
    ],
    'a file for each student, with macOS’s litter and feedback': [
      NONE,
      {
        'hw.zip': zip({
          ...Object.fromEntries(both((name, _, url) => [`hw/${name}.txt`, url])),
          ...{
            '__MACOSX/hw/._Ada Quill.txt': RIGHT,
            'hw/.DS_Store': '\0',
            'hw/feedback.txt': RIGHT,
          },
        }),
      },
    ],
  }),
)('%s', async (_, [ids, input]) => {
  expect(brief(await markSampleList(input))).toEqual([
    ['Ada Quill', ids[0], 'solved', ''],
    ['Bo Marsh', ids[1], 'not solved', ''],
  ])
})

test('one page from Canvas is one student', async () => {
  expect(brief(await markSampleList({ 'a.html': canvasPage('Ada Quill', RIGHT) }))).toEqual([
    ['Ada Quill', '', 'solved', ''],
  ])
})

test('a first name that is part of the surname stays, and is not added to a full name', async () => {
  for (const name of ['Annaberg', 'Anna Annaberg'])
    expect((await read(`Name;Vorname;Link\n${name};Anna;${RIGHT}`)).submissions[0].name).toBe(
      'Anna Annaberg',
    )
})

test('mail filters are undone in any order', async () => {
  const safeLinks = (url) =>
    `https://eur02.safelinks.protection.outlook.com/?url=${encodeURIComponent(url)}&data=05%7C02`
  const version2 = (url) =>
    `https://urldefense.proofpoint.com/v2/url?u=${url.replace(/[^\w./]|_/g, (sign) => `-${sign.charCodeAt(0).toString(16)}`).replaceAll('/', '_')}&d=Dw`
  const version3 = (url) =>
    `https://urldefense.com/v3/__${url.replace(/[#%]/g, '*')}__;${Buffer.from((url.match(/[#%]/g) ?? []).join('')).toString('base64url')}!!Ab!c$`
  const filters = [safeLinks, version2, version3]
  const url = link('1ms:isolate:P1,P2')
  for (const inner of filters)
    for (const middle of filters)
      for (const outer of filters) {
        // Proofpoint does not wrap its own version 3 again.
        if ([inner, middle, outer].filter((each) => each === version3).length > 1) continue
        const [{ links }] = (await read(csv('Name,Link', ['Al', outer(middle(inner(url)))])))
          .submissions
        expect(links, `${outer.name} ${middle.name} ${inner.name}`).toEqual([
          url.slice(url.indexOf('#')),
        ])
      }
})

test('a damaged list of Proofpoint costs only its own row a link', async () => {
  const damaged = `https://urldefense.com/v3/__${RIGHT.replace('#', '*')}__;I!!Ab!c$`
  const { submissions } = await read(csv('Name,Link', ['Al', damaged], ['Bo', RIGHT]))
  expect(submissions.map(({ links }) => links.length)).toEqual([0, 1])
})
