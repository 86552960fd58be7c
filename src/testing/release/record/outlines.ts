/** Records lectures that a teacher has edited in the outline, as their links, their files and the browser's storage. */

import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { TAKEAWAY } from '../../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import type { LectureContents } from '../../../sharing/links/lecture.ts'
import { linkOf } from '../../../ui/store/links/link.ts'
import { openAccount } from '../../../ui/store/modes/account.ts'
import { lectureText } from '../../../ui/teaching/lecture/lecture-file.ts'
import { rowsOfSteps, stepsOfExplanation } from '../../../ui/teaching/lecture/new-steps.ts'
import { partOfRun, type Row, readRows, runsOfRows } from '../../../ui/teaching/lecture/outline.ts'
import { changeStep, withStepsStored } from '../../../ui/teaching/lecture/own-steps.ts'
import { describeOwnPage, rewordRow } from '../../../ui/teaching/lecture/rewording.ts'
import {
  insertRows,
  moveRow,
  type RowEdit,
  skipRow,
} from '../../../ui/teaching/lecture/row-edits.ts'
import { linkToStart } from '../../../ui/teaching/share/lecture-link.ts'
import { testPage } from '../../page/page.ts'
import { giveLecture, outlineOf } from '../lecture-facts.ts'
import { pageAt } from '../screen-facts.ts'
import { linkTo, withFaults } from './links.ts'
import { stubStorage } from './work.ts'

const MS = 1e6
const COMMIT = 'two-phase-commit'

const startLink = (id: string, more = {}): string =>
  linkTo(defaultInputs(libraryDocument(id)), { cursor: { time: 0, ordinal: -1 }, ...more })

const question = (text: string) => ({
  text,
  choices: [{ text: 'Yes', feedback: 'It has **promised**.' }, { text: 'No' }],
  correct: 1,
  because: 'Only the coordinator knows.',
})

async function rowsOf(...links: string[]): Promise<Row[]> {
  const { lectureOfLinks } = await import('../../../ui/teaching/lecture/adding.ts')
  return readRows((await lectureOfLinks(links)) as LectureContents)
}

const edited = (rows: readonly Row[], edits: readonly RowEdit[]): readonly Row[] =>
  edits.reduce((before, edit) => edit(before), rows)

async function rewordedLesson(): Promise<readonly Row[]> {
  const rows = await rowsOf(startLink('lost-reply'))
  const reword = (row: Row, words: object) => rewordRow(row.key, (old) => ({ ...old, ...words }))
  return edited(rows, [
    reword(rows[0], { note: 'Private: ask “why?” first.\n\nThen <b>wait</b>.' }),
    rewordRow(rows[1].key, (old) => ({
      ...old,
      title: 'My heading',
      passages: old.passages.map((_, i) => `My passage ${i + 1}.`),
    })),
    reword(rows[2], { question: question('May A give up?'), note: 'Private: most say yes.' }),
    skipRow(rows[3].key, true),
    reword(rows[4], { question: question('Is this in the exam?'), note: 'Private: it is.' }),
    skipRow(rows[4].key, true),
    reword(rows.at(-1), { passages: ['Ask **again**.'], note: 'Private: end here.' }),
    moveRow(rows[1].key, 1),
  ])
}

/** The pages of an explanation, a Sandbox and a skipped experiment, before a takeaway of the library's. */
async function ownPages(): Promise<readonly Row[]> {
  const parameters = { byHand: 'on', coordinators: 2, fanOut: 'parallel', staggerMs: 200 }
  const inputs = { ...defaultInputs(libraryDocument(COMMIT)), parameters }
  const actions = ['60ms:call:C:run 1', '86906729ns:crash:C', '1033ms:reboot:C']
  const { store, state, open, act } = await pageAt(linkTo(withFaults(inputs, actions)), testPage())
  await act(() => openAccount(store))
  const steps = await rowsOfSteps(state(), stepsOfExplanation(state()))
  await open(libraryDocument(COMMIT))
  for (const target of ['C', 'P1'])
    await act(({ intervene }) => intervene({ time: 120 * MS, action: 'crash', target }))
  const [sandbox, experiment, ...lesson] = await rowsOf(
    startLink(COMMIT, { entersSandbox: true }),
    linkOf(state()),
    startLink(COMMIT),
  )
  const asked = (text: string) => {
    const { choices, ...rest } = question(text)
    return { ...rest, choices: choices.map((choice) => ({ ...choice, is: '=', value: '' })) }
  }
  const change = (row: Row, fields: object) => changeStep(row.key, { ...row.step, ...fields })
  return edited(
    [...steps, sandbox, experiment, ...lesson],
    [
      change(steps[0], { title: 'My first step', note: 'Private: point at C.' }),
      change(steps[1], { question: asked('Is this in the exam?'), note: 'Private: it is.' }),
      skipRow(steps[1].key, true),
      change(steps.at(-1), { text: 'Nobody can decide.', question: asked('May P1 abort?') }),
      describeOwnPage(sandbox.key, { note: 'Private: let a student press.' }),
      describeOwnPage(experiment.key, { title: 'The exam’s run' }),
      describeOwnPage(experiment.key, { note: 'Private: two crashes.' }),
      skipRow(experiment.key, true),
      ...lesson.filter(({ page }) => page !== TAKEAWAY).map(({ key }) => skipRow(key, true)),
    ],
  )
}

/** `link` is what Share gives, and `address` is that of the author's tab. */
async function stored(title: string, rows: readonly Row[]) {
  const [localStorage] = ['localStorage', 'sessionStorage'].map(stubStorage)
  const { openOwnLecture } = await import('../../../ui/teaching/lecture/editing.ts')
  const lecture = { id: 'edited', title, lessons: runsOfRows(withStepsStored(rows)).map(partOfRun) }
  const { store, state, finish } = testPage()
  await finish(openOwnLecture(store, lecture))
  return {
    title,
    link: linkToStart(lecture),
    address: linkOf(state()),
    file: lectureText(lecture),
    localStorage: { ...localStorage },
    rows: await outlineOf(lecture),
  }
}

export async function recordOutlines(): Promise<object[]> {
  const recorded = []
  for (const [title, rows] of [
    ['Notes, questions and skipped pages', await rewordedLesson()],
    ['Own steps and own pages', await ownPages()],
  ] as const) {
    const entry = await stored(title, rows)
    const student = await pageAt(entry.link, testPage())
    recorded.push({ ...entry, ownPages: (await giveLecture(student)).ownPages })
  }
  const tour = await rowsOf(startLink('whole-system'))
  const between = await rowsOf(startLink('lost-reply', { entersSandbox: true }))
  for (const [i, { page }] of [...tour.entries()].slice(1)) {
    const rows = insertRows(between, tour[i - 1].key)(tour)
    recorded.push(await stored(`The whole system, divided at ${page}`, rows))
  }
  return recorded
}
