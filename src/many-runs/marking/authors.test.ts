// @slow
// Whose each file is, and which attempt came last. What cannot be known is flagged.
import { describe, expect, test } from 'vitest'
import {
  brief,
  csv,
  markSampleList,
  RIGHT,
  read,
  WRONG,
  zip,
} from '../../testing/samples/class-lists.ts'

const people = ({ submissions }) => submissions.map(({ name, id }) => `${name} #${id}`)
const withAnswers = (...paths) =>
  Object.fromEntries(paths.map((path) => [path, /notes/.test(path) ? 'Hello' : RIGHT]))
const inFolder = (folder, files) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]))

describe('one student’s download', () => {
  const work = withAnswers('answer.txt', 'notes.txt')
  const names = [
    ['Ada Quill_71_assignsubmission_file', 'Ada Quill', 'Participant 71'],
    ['quillada_4101_9001_work', 'quillada', '4101'],
    ['quillada_LATE_4101_9001_work', 'quillada', '4101'],
    ['Homework_aquill_attempt_2026-10-05-10-00-00_work', 'aquill', 'aquill'],
    ['41-9001 - Ada Quill - Oct 5, 2026 1000 AM', 'Ada Quill', '41'],
  ]

  test.each(names)(
    '%s is one row, as an archive, a folder or within either',
    async (file, name, id) => {
      const archive = { [`${file}.zip`]: zip(work) }
      const inputs = [
        archive,
        inFolder(file, work),
        { [`${file}.zip`]: zip(inFolder('work', work)) },
        { 'submissions.zip': zip(archive) },
      ]
      for (const input of inputs) {
        expect(brief(await markSampleList(input))).toEqual([[name, id, 'solved', '']])
        for (const layout of ['platform', 'single'])
          expect(people(await read(input, {}, { layout })), layout).toEqual([`${name} #${id}`])
      }
    },
  )

  test('Canvas’s files are one row, in an archive or by themselves', async () => {
    const files = withAnswers('quillada_4101_9001_answer.txt', 'quillada_4101_9002_notes.txt')
    for (const input of [files, { 'submissions.zip': zip(files) }]) {
      expect(brief(await markSampleList(input))).toEqual([['quillada', '4101', 'solved', '']])
      expect((await read(input)).notes).toEqual([])
      expect(people(await read(input, {}, { layout: 'single' }))).toEqual(['quillada #4101'])
    }
  })

  test('namesakes keep their ids', async () => {
    const files = withAnswers(
      'liwei_4101_9001_a.txt',
      'liwei_4101_9002_notes.txt',
      'liwei_4102_9003_a.txt',
    )
    expect(people(await read({ 'a.zip': zip(files) }))).toEqual(['liwei #4101', 'liwei #4102'])
  })

  test('a name that may be Canvas’s by accident flags its few answers, and does not join a class', async () => {
    const named = (...paths) => ({ 'cs_425_101_homework.zip': zip(withAnswers(...paths)) })
    expect(await markSampleList(named('a.txt', 'b.txt'))).toMatchObject([
      { id: '425', review: expect.stringMatching('2 answers were taken as one student’s') },
    ])
    const list = await read(named('Ada.txt', 'Bo.txt', 'Cy.txt', 'Di.txt'))
    expect(people(list)).toEqual(['Ada #', 'Bo #', 'Cy #', 'Di #'])
    expect(list.notes.join()).toMatch('resemble Canvas’s')
    const alike = withAnswers('Ada/cs_425_101_a.txt', 'Bo/cs_425_101_a.txt')
    expect(people(await read({ 'a.zip': zip(alike) }))).toEqual(['Ada #', 'Bo #'])
  })
})

test.each([
  [
    ['team_1_4101_9001_a.txt', 'team_2_4102_9002_a.txt', 'owls_4103_9003_a.txt'],
    ['team_1 #4101', 'team_2 #4102', 'owls #4103'],
  ],
  [
    ['team_1_4101_link.html', 'team_2_LATE_4102_link.html'],
    ['team_1 #4101', 'team_2 #4102'],
  ],
  [
    [
      '_4101_question_7_9001_a.txt',
      '_4101_question_8_9005_notes.txt',
      '4102_question_7_9002_a.txt',
      '__4103_question_7_9003_a.txt',
    ],
    ['4101 #4101', '4102 #4102', '4103 #4103'],
  ],
  [
    ['1_4101_9001_a.txt', '1_4101_9002_notes.txt', '2_4102_9003_a.txt', '3rdfloor_4103_9004_a.txt'],
    ['1 #4101', '2 #4102', '3rdfloor #4103'],
  ],
  [
    ['ada_4101_9001_123456_a.txt', 'bo_42_9002_2026_a.txt'],
    ['ada #4101', 'bo #42'],
  ],
  [
    ['2025_12_30_ada.txt', '2026_01_02_bo.txt'],
    ['2025_12_30_ada #', '2026_01_02_bo #'],
  ],
])('%j holds %j', async (paths, expected) => {
  const list = await read({ 'submissions.zip': zip(withAnswers(...paths)) })
  expect(people(list)).toEqual(expected)
  expect(list.submissions.flatMap(({ doubts = [] }) => doubts)).toEqual([])
})

test('a number that may be a group’s or a student’s is flagged', async () => {
  const files = withAnswers('team_12_4101_9001_a.txt', 'ada_412_9002_12345_a.txt')
  expect(brief(await markSampleList(files))).toEqual([
    ['team_12', '4101', 'solved', expect.stringMatching('“team” with the id 12')],
    ['ada', '412', 'solved', expect.stringMatching('“ada_412” with the id 9002')],
  ])
})

describe('a teacher’s file in a student’s folder', () => {
  const folder = (name, text, more = {}) =>
    inFolder(`Lab 2/${name}`, {
      [`${name}_submissionText.html`]: `<!DOCTYPE html><p>${text}</p>`,
      'timestamp.txt': '20261005100000123',
      'comments.txt': '',
      ...more,
    })
  const [ADA, BO, CY] = ['Quill, Ada(aquill)', 'Marsh, Bo(bmarsh)', 'Dunn, Cy(cdunn)']
  const classWith = (more) => ({
    'a.zip': zip({ ...folder(ADA, RIGHT), ...folder(BO, WRONG, more), ...folder(CY, '', more) }),
  })
  const flag = expect.stringMatching('may be the teacher’s')

  test.each(['comments.txt', 'Adjuntos al comentario/solution.txt', 'Kommentare/a.txt'])(
    '%s earns no mark',
    async (path) => {
      const input = classWith({ [path]: `See ${RIGHT}` })
      expect(brief(await markSampleList(input))).toEqual([
        [ADA, '', 'solved', ''],
        [BO, '', 'not solved', flag],
        [CY, '', 'no link', flag],
      ])
      expect((await read(input)).notes.join()).toContain(`${CY}/${path}`)
    },
  )

  test('an answer in a subfolder is flagged, unless its name says that it was handed in', async () => {
    const lastWith = async (path) =>
      brief(await markSampleList(classWith({ [path]: RIGHT }))).slice(2)
    expect(await lastWith('Palautteen liitteet/a.txt')).toEqual([[CY, '', 'solved', flag]])
    for (const name of ['Submission attachment(s)', 'Adjuntos de la entrega'])
      expect(await lastWith(`${name}/a.txt`)).toEqual([[CY, '', 'solved', '']])
  })

  test('one such folder is one student', async () => {
    const input = { 'a.zip': zip(folder(BO, WRONG, { 'comments.txt': RIGHT })) }
    expect(brief(await markSampleList(input))).toEqual([[BO, '', 'not solved', flag]])
  })

  test('a folder with nothing else keeps its row, and a comment beside the folders is no student', async () => {
    const input = withAnswers('Ada/a.txt', 'Bo/comments.txt', 'comments.txt')
    expect(brief(await markSampleList(input))).toEqual([
      ['Ada', '', 'solved', ''],
      ['Bo', '', 'no link', flag],
    ])
  })

  test('a file that a platform files as the student’s is marked, whatever it is called', async () => {
    const input = withAnswers(
      'Al_7_assignsubmission_file/comments.txt',
      'Bo_8_assignsubmission_file/a.txt',
    )
    expect(brief(await markSampleList(input))[0]).toEqual(['Al', 'Participant 7', 'solved', ''])
  })
})

describe('the times of attempts', () => {
  const attempts = (...times) =>
    markSampleList(
      csv('name,id,Timestamp,link', ...times.map((time, i) => ['Al', 7, time, [RIGHT, WRONG][i]])),
    )

  test.each([
    ['2026/10/05 11:10:00 a. m. GMT-5', '2026/10/05 2:20:00 p. m. GMT-5'],
    ['2026/10/05 12:10:00\u202fp.\u00a0m. GMT-5', '2026/10/05 1:20:00\u202fp.\u00a0m. GMT-5'],
    ['2026/10/05 9:10:00 vorm. MESZ', '2026/10/05 4:20:00 nachm. MESZ'],
    ['2026/10/05 9:10:00 午前 GMT+9', '2026/10/05 4:20:00 午後 GMT+9'],
    ['2026/10/5 上午9:20:00', '2026/10/5 下午2:20:00'],
    ['2026. 10. 5. 오전 9:20:00', '2026. 10. 5. 오후 2:20:00'],
    ['5/10/2026, 9:20:00 π.μ.', '5/10/2026, 2:20:00 μ.μ.'],
    ['5\u200f/10\u200f/2026، 9:20:00 ص', '5\u200f/10\u200f/2026، 2:20:00 م'],
    ['10/5/26 12:05am', '10/5/26 1:00am'],
    ['5.10.2026 klo 9.20', '5.10.2026 klo 14.20'],
    ['5.10.2026 9:20 Uhr', '5.10.2026 12:20 Uhr'],
    ['2026-10-05T09:20:00Z', '2026-10-05T12:20:00Z'],
    ['2026-10-05-09-20-00', '2026-10-05-12-20-00'],
    ["Monday, 5 October 2026 09:00:00 o'clock BST", "Monday, 5 October 2026 12:00:00 o'clock BST"],
    ['Sep 30, 2026 11:00 PM', 'Oct 1, 2026 1:00 AM'],
    ['martes, 6 de octubre de 2026, 9:20 a. m.', 'martes, 6 de octubre de 2026, 2:20 p. m.'],
    ['2026/10/05 9:10:00 asubuhi', '2026/10/06 4:20:00 alasiri'],
    ['46300.25', '46300.75'],
  ])('%s is before %s', async (earlier, later) => {
    expect(await attempts(later, earlier)).toMatchObject([
      { met: true, attempt: 2, review: 'Another attempt is not a solution.' },
    ])
  })

  test.each([
    ['2026/10/05 9:10:00 asubuhi', '2026/10/05 4:20:00 alasiri'],
    ['2026/10/05 9:10:00 SA', '2026/10/05 4:20:00 CH'],
    ['2026/10/05 12:10:00 alasiri', '2026/10/05 1:20:00 alasiri'],
    ['mardi 28 avril 2026, 14:20', 'mardi 5 mai 2026, 14:20'],
  ])('%s and %s stay in the order of the file, which the row says', async (...times) => {
    expect(await attempts(...times)).toMatchObject([
      { met: false, review: expect.stringMatching('does not say which came first') },
    ])
  })
})
