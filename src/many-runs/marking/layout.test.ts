// @slow
import * as fc from 'fast-check'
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

const archive = (...paths) => ({
  'all.zip': zip(
    Object.fromEntries(paths.map((path) => [path, /notes/.test(path) ? 'Hello' : RIGHT])),
  ),
})
const people = ({ submissions }) =>
  submissions.map(({ name, id }) => (id ? `${name} #${id}` : name))

test.each([
  [
    ['lab_2_1041_Ada Quill.txt', 'lab_2_1042_Bo Marsh.txt'],
    ['lab_2_1041_Ada Quill', 'lab_2_1042_Bo Marsh'],
    true,
  ],
  [['ada_2026_10_05.txt', 'bo_2026_10_05.txt'], ['ada_2026_10_05', 'bo_2026_10_05'], true],
  [['Ada/lab_1_2_a.txt', 'Bo/lab_1_2_a.txt', 'Cy/hw_2_3_a.txt'], ['Ada', 'Bo', 'Cy'], true],
  [
    ['hw/bo.li/a.txt', 'hw/bo.wu/a.txt', 'hw/bo.ek', 'hw/bo.ng.txt'],
    ['bo.li', 'bo.wu', 'bo.ek', 'bo.ng'],
    false,
  ],
  [['Mon/Ada/a.txt', 'Mon/Bo/a.txt', 'Tue/Cy/a.txt'], ['Ada', 'Bo', 'Cy'], true],
  [
    ['Mon/Ada/a.txt', 'Mon/Bo/a.pdf', 'Tue/Cy/a.txt', 'Tue/Di/notes.txt'],
    ['Ada', 'Bo', 'Cy', 'Di'],
    true,
  ],
  [['A/ada.txt', 'A/bo.txt', 'B/cy.txt', 'B/di.pdf'], ['A/ada', 'A/bo', 'B/cy', 'B/di'], true],
  [['Ada/1/a.txt', 'Ada/2/a.txt', 'Bo/1/a.txt', 'Bo/2/a.txt'], ['Ada', 'Bo'], true],
  [['Ada/src/a.txt', 'Ada/notes.txt', 'Bo/link.csv'], ['Ada', 'Bo'], false],
  [
    ['quill_ada41_question_7_9001_a.txt', 'marsh_bo42_question_7_9002_a.txt'],
    ['quill_ada #41', 'marsh_bo #42'],
    false,
  ],
  [
    ['team_red_41_9001_a.txt', 'team_red_41_9002_notes.txt', 'blue_42_9003_a.txt'],
    ['team_red #41', 'blue #42'],
    false,
  ],
  [['ada_41_9001_a.txt'], ['ada #41'], false],
  [
    ['Team 1_5_assignsubmission_file/a.txt', 'Default group_assignsubmission_file/a.txt'],
    ['Team 1 #Participant 5', 'Default group'],
    false,
  ],
])('%j holds %j', async (paths, expected, isAmbiguous) => {
  const list = await read(archive(...paths))
  expect(people(list)).toEqual(expected)
  expect(list.notes.join().includes('The layout is ambiguous')).toBe(isAmbiguous)
})

test.each(
  Object.entries({
    folders: ['Mon', 'Tue'],
    subfolders: ['Ada', 'Bo', 'Cy'],
    files: ['Mon/Ada/a', 'Mon/Bo/a', 'Tue/Cy/a'],
    single: ['all'],
  }),
)('the teacher chooses the layout “%s”', async (layout, expected) => {
  const list = await read(archive('Mon/Ada/a.txt', 'Mon/Bo/a.txt', 'Tue/Cy/a.txt'), {}, { layout })
  expect([people(list), list.notes]).toEqual([expected, []])
})

test('the teacher says that one student’s files are from Canvas', async () => {
  expect(
    people(await read(archive('ada_41_1_a.txt', 'ada_41_2_b.txt'), {}, { layout: 'platform' })),
  ).toEqual(['ada #41'])
})

test.each([
  ['Al_7_assignsubmission_file', ['Al #Participant 7']],
  ['41-9 - Al - Oct 5, 2026 1000 AM', ['Al #41']],
  ['marks_2026_10_05', ['a', 'b']],
])('the folder %s, chosen alone, holds %j', async (folder, expected) => {
  expect(people(await read({ [`${folder}/a.txt`]: WRONG, [`${folder}/b.txt`]: RIGHT }))).toEqual(
    expected,
  )
})

test('every file that is left out is listed with its reason', async () => {
  const feedback = Array.from({ length: 30 }, (_, i) => `feedback/${i}.txt`)
  expect(
    (await read(archive('Ada/a.txt', 'Bo/notes.csv', '.git/a', '.git/b', ...feedback))).notes,
  ).toEqual([
    'Tables without links were not marked: “Bo/notes.csv”.',
    `Feedback files were not marked: ${feedback.map((path) => `“${path}”`).join(', ')}.`,
    'Hidden and system files were not marked: “.git”.',
  ])
  expect(people(await read({ 'Ada.txt': RIGHT, 'Bo.zip': zip({}) }))).toEqual(['Ada', 'Bo'])
})

test('a folder without a submission is named', async () => {
  const all = {
    'Ada/': '',
    'Ada/a.txt': RIGHT,
    'Ada/.DS_Store': '',
    'Bo/': '',
    'Cy/.DS_Store': '',
    'Di/a.txt': WRONG,
  }
  for (const input of [all, { 'all.zip': zip(all) }]) {
    expect(people(await read(input))).toEqual(['Ada', 'Di'])
    expect((await read(input)).notes).toContain('Empty folders were not marked: “Bo”, “Cy”.')
  }
})

test('user names that end alike are different students', async () => {
  const paths = ['a_quill', 'b_quill', 'cy', 'cy'].map(
    (user, i) => `hw_${user}_attempt_2026-10-05-10-00-0${i}_a.txt`,
  )
  expect(people(await read(archive(...paths)))).toEqual([
    'hw_a_quill #quill',
    'hw_b_quill #quill',
    'cy #cy',
  ])
})

test('files that are joined by a template’s name are flagged', async () => {
  const text = `Name: Your Name (id)\n${RIGHT}`
  expect(await markSampleList({ 'Ada.txt': text, 'Bo.txt': text })).toMatchObject([
    { review: expect.stringMatching('one student’s: “Ada”, “Bo”') },
  ])
})

test('a student whose only upload is called feedback keeps a flagged row', async () => {
  const paths = ['Al_7_assignsubmission_file/feedback-loop.txt', 'Bo_8_assignsubmission_file/a.txt']
  expect(await markSampleList(archive(...paths))).toMatchObject([
    { name: 'Bo', review: '' },
    { name: 'Al', met: false, review: expect.stringMatching('feedback') },
  ])
})

test('the order of an archive does not decide between a student’s files', async () => {
  const entries = [
    ['Al_7_assignsubmission_file/a.txt', WRONG],
    ['Al_7_assignsubmission_file/b.txt', RIGHT],
  ]
  for (const order of [entries, entries.toReversed()])
    expect(await markSampleList({ 'a.zip': zip(Object.fromEntries(order)) })).toMatchObject([
      { met: true },
    ])
})

const FIRST = ['ada', 'bo', 'šárka']
const LAST = ['li', 'wu', 'quill', 'marsh']
const STUDENTS = FIRST.flatMap((first) => LAST.map((last) => ({ first, last }))).map((each, i) => ({
  ...each,
  id: 41 + i,
}))
const VERDICTS = { [RIGHT]: 'solved', [WRONG]: 'not solved', Sorry: 'no link' }
const zipped = (pathOf) => (students) => [
  'zip',
  zip(Object.fromEntries(students.map((each) => [pathOf(each), each.answer]))),
]
const EXPORTS = {
  table: (students) => [
    'csv',
    csv('Name,ID,Link', ...students.map((s) => [`${s.first} ${s.last}`, s.id, s.answer])),
  ],
  Moodle: zipped((s) => `${s.first} ${s.last}_${s.id}_assignsubmission_file/hw_1_2_a.txt`),
  Canvas: zipped((s) => `${s.last}_${s.first}_${s.id}_90${s.id}_a.txt`),
  Blackboard: zipped((s) => `hw_1_2_${s.first}${s.last}_attempt_2026-10-05-10-00-00_a.txt`),
  Brightspace: zipped((s) => `${s.id}-9 - ${s.first} ${s.last} - Oct 5, 2026 1000 AM/a.txt`),
  files: zipped((s) => `lab_2_${s.id}_${s.first} ${s.last}.txt`),
  folders: zipped((s) => `hw_2026_10_05/${s.first}.${s.last}/a.txt`),
  sections: zipped((s) => `${s.section}/${s.first} ${s.last}/a.txt`),
}
const NAMES = ['marks_2026_10_05', 'ds_2026_10_homework', 'Feedback round 1', '.hidden']
/** These make an archive one student's, unless a platform has named what is in it. */
const OWN_NAMES = ['Al_7_assignsubmission_file', 'a_b_attempt_2026-10-05-10-00-00', 'al_41_900_a']
const twelve = (...values) => fc.array(fc.constantFrom(...values), { minLength: 12, maxLength: 12 })
// Without the last student, three remain: the fewest that tell two sections from two students.
const classes = fc
  .tuple(
    fc.shuffledSubarray(STUDENTS, { minLength: 4 }),
    twelve(...Object.keys(VERDICTS)),
    twelve('Mon', 'Tue'),
  )
  .map(([students, answers, sections]) =>
    students.map((each, i) => ({
      ...each,
      answer: i === 0 ? RIGHT : answers[i],
      section: sections[i],
    })),
  )

describe.each(Object.entries(EXPORTS))('any class, as %s', (kind, exported) => {
  const isPlain = ['files', 'folders', 'sections'].includes(kind)
  const marksOf = async (students, name = 'class') => {
    const [extension, content] = exported(students)
    return brief(await markSampleList({ [`${name}.${extension}`]: content }))
  }
  const holds = (...parts) => fc.assert(fc.property(classes, ...parts), { numRuns: 15, seed: 1 })

  test('each student has a row with the own verdict', () =>
    holds(async (students) => {
      expect((await marksOf(students)).map(([name, , verdict]) => [name, verdict])).toEqual(
        students.map(({ first, last, answer }) => [
          expect.stringMatching(`(?=.*${first}).*${last}`),
          VERDICTS[answer],
        ]),
      )
    }))

  test('renaming and reordering the export change no mark', () =>
    holds(
      fc.constantFrom(...NAMES, ...(isPlain ? [] : OWN_NAMES)),
      fc.shuffledSubarray(STUDENTS, { minLength: 12 }),
      async (students, name, order) => {
        const reordered = order.flatMap(({ id }) => students.filter((each) => each.id === id))
        expect((await marksOf(reordered, name)).sort()).toEqual((await marksOf(students)).sort())
      },
    ))

  test('adding a student changes no other', () =>
    holds(async (students) => {
      expect((await marksOf(students)).slice(0, -1)).toEqual(await marksOf(students.slice(0, -1)))
    }))
})

test.each(['table', 'Moodle', 'Canvas'])(
  'the names of several exports decide nothing: %s',
  async (kind) => {
    const parts = [0, 2].map((from) =>
      EXPORTS[kind](STUDENTS.slice(from, from + 2).map((each) => ({ ...each, answer: RIGHT }))),
    )
    const named = async (...names) =>
      people(
        await read(
          Object.fromEntries(
            parts.map(([extension, content], i) => [`${names[i]}.${extension}`, content]),
          ),
        ),
      )
    expect(await named('a', 'b')).toHaveLength(4)
    expect(await named('ds_2026_10_a', 'ds_2026_10_b')).toEqual(await named('a', 'b'))
    expect(await named('Feedback 1', 'Feedback 2')).toEqual(await named('a', 'b'))
  },
)
