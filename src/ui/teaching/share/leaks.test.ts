// @slow
// Whatever a teacher does, and in whichever order, nothing that students get holds a private word.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { readClassList } from '../../../many-runs/marking/class-list.ts'
import { markClass, openAssignment } from '../../../many-runs/marking/mark.ts'
import { loadDocument } from '../../../scenario/document/loading/load.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { WITHOUT_NOTES } from '../../../sharing/links/students-steps.ts'
import { marksIn } from '../../../testing/fixtures/private-lecture.ts'
import { sweepSize } from '../../../testing/harness/sweep-size.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import {
  emptyBrowser,
  TEACHERS_ACTIONS,
  teacherTab,
  walkAsTeacher,
} from '../../../testing/page/teacher-walk.ts'
import { simulator } from '../../../testing/samples/class-lists.ts'
import { withText } from '../../authoring/own-scenario/scenario-text.ts'
import { openResolved } from '../../authoring/own-scenario/showing.ts'
import { SCENARIOS, storedLink } from '../../authoring/own-scenario/stored-scenarios.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { linkOf } from '../../store/links/link.ts'
import { addAllPages, addLinks, addToCurrentLecture } from '../lecture/adding.ts'
import { lectureText } from '../lecture/lecture-file.ts'
import { changeStep } from '../lecture/own-steps.ts'
import { rewordRow } from '../lecture/rewording.ts'
import { skipRow } from '../lecture/row-edits.ts'
import { storedLectures } from '../lecture/stored-lecture.ts'
import { FILES, textForEditor } from './files.ts'
import { addressInLesson, addressOfPage } from './page-link.ts'
import { LARGE_QR_MAX_LENGTH } from './qr-code.tsx'
import { linkToReplay, sharedLink, sharedState } from './share-dialog.tsx'
import { studentsLesson } from './students-lesson.ts'
import { isPrivatePage, studentsLecture } from './students-work.ts'

const { document: ASSESSED } = loadDocument(
  {
    title: 'A lost message',
    hosts: [{ name: 'A' }, { name: 'B' }],
    processes: [
      { name: 'client', host: 'A', args: { do: [{ post: { to: 'bank', message: 'DEPOSIT' } }] } },
      {
        name: 'bank',
        host: 'B',
        args: { do: [{ let: 'sum = 0' }, { take: true }, { let: 'sum = 1' }] },
      },
    ],
    metrics: [{ name: 'sum', label: 'Sum', value: 'bank.sum' }],
    story: [
      { id: 'sent', at: { ms: 0.5 }, title: 'Sent', text: 'A sends.', note: 'A public note' },
      { id: 'end', at: { kind: 'runEnd' }, title: 'Added', text: 'B adds.' },
    ],
    challenges: [
      {
        ...{ id: 'lose', goal: 'Keep the sum at 0.', showMe: false, explanation: 'SECRETanswer' },
        budget: { faults: 1, actions: ['crash'] },
        metWhen: [{ metric: 'sum', is: '=', value: 0 }],
      },
    ],
  },
  { hosts: 8 },
)

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

/** Own pages on a lesson, of which the first has a note and the second is skipped. */
async function lectureOn(lesson, machine) {
  const tab = teacherTab()
  await tab.open(libraryDocument(lesson))
  await tab.fault('crash', machine)
  await tab.finish(addAllPages(tab.store))
  const [first, second] = await tab.rows()
  await tab.edit(skipRow(second.key, true))
  await tab.edit(changeStep(second.key, { ...second.step, title: 'SECRETheading' }))
  await tab.edit(changeStep(first.key, { ...first.step, note: 'NOTEfirst' }))
  return tab
}

const STARTS = {
  'a Python lecture': () => lectureOn('leader-election', 'P4'),
  async 'a lecture from another browser'() {
    const link = linkOf((await lectureOn('lost-reply', 'S')).state())
    emptyBrowser(vi.stubGlobal)
    const tab = teacherTab()
    await tab.follow(link)
    return tab
  },
  async 'a file with a challenge for credit'() {
    const tab = teacherTab()
    await tab.open(ASSESSED, { authored: true })
    return tab
  },
}

async function studentsOutputs(own) {
  const outputs = {
    address: entryLinksOf(own).address,
    wayBack: own.origin?.address,
    lectures: storedLectures().map((each) => lectureText(studentsLecture(each, WITHOUT_NOTES))),
  }
  if (own.screen !== 'scenario') return outputs
  const state = sharedState(own)
  return {
    ...outputs,
    link: sharedLink(state, false, WITHOUT_NOTES),
    linkToStart: sharedLink(state, true, WITHOUT_NOTES),
    projectedCode: addressOfPage('', state, WITHOUT_NOTES),
    ...(!isPrivatePage(own) && {
      file: await (await FILES.json(own)).text(),
      text: await (await FILES.txt(own)).text(),
      replay: linkToReplay(state),
      forEditor: own.ownScenario && textForEditor(own),
      slides: JSON.stringify(await studentsLesson(own, WITHOUT_NOTES)),
    }),
  }
}

async function expectNoLeak({ tab }) {
  for (const [name, output] of Object.entries(await studentsOutputs(tab.state())))
    expect(marksIn(String(output)), name).toEqual([])
}

const SEEDS = Array.from({ length: sweepSize({ tiers: 4, full: 24 }) }, (_, i) => i + 1)
const done = new Set()

test.each(Object.keys(STARTS).flatMap((start) => SEEDS.map((seed) => [start, seed])))(
  'students get nothing private from %s, with seed %i',
  async (start, seed) => {
    const tab = await STARTS[start]()
    expect(marksIn(linkOf(tab.state()))).not.toEqual([])
    for (const name of await walkAsTeacher({ seed, length: 20, tab, check: expectNoLeak }))
      done.add(name)
  },
)

test('the walks have taken every action', () => {
  expect(Object.keys(TEACHERS_ACTIONS).filter((name) => !done.has(name))).toEqual([])
})

test.each([
  ['lost-reply', 'A add 5'],
  ['whole-system', 'W1 pwd'],
  ['whole-system', '500 ms W1 pwd'],
  ['whole-system', '900ms:type:W1:pwd'],
])(
  'a scenario in %s with “%s” keeps its comments and unfinished lines from students',
  async (id, line) => {
    const tab = teacherTab()
    const text = `# SECRETabove\ntitle T # SECRETtitle\nsystem ${id}\n${line} # SECRETline\ncaption C # SECRETcaption`
    const written = await resolved(text)
    await tab.act(() => openResolved(tab.store, written))
    const ownScenario = withText(tab.state().ownScenario, `${text}\ndelay SECRETunfinished`)
    await tab.act(() => tab.store.setState({ ownScenario }))
    for (const own of [linkOf(tab.state()), storedLink(SCENARIOS.find(ownScenario.id))])
      expect(marksIn(own)).toHaveLength(5)
    expect(await (await FILES.txt(tab.state())).text()).toBe(
      `title T\nsystem ${id}\n${line}\ncaption C\n`,
    )
    await expectNoLeak({ tab })
    // Its picture cannot be added while a line is unfinished, but a pasted link can, and the lecture keeps that whole.
    await tab.finish(addLinks(tab.store, [linkOf(tab.state())]))
    expect(marksIn(lectureText(storedLectures()[0]))).toHaveLength(5)
    await expectNoLeak({ tab })
    await tab.jump((await tab.rows())[0])
    expect(tab.state().ownScenario.title).toBe('T')
    await expectNoLeak({ tab })
  },
)

test('the editor gets own pages as students do, and an author’s file whole', async () => {
  const lecture = (await lectureOn('lost-reply', 'S')).state()
  const titles = lecture.document.story.map(({ title }) => title)
  const text = textForEditor(lecture)
  expect(marksIn(text)).toEqual([])
  expect(JSON.parse(text).story.map(({ title }) => title)).toEqual(titles.toSpliced(1, 1))
  const file = (await STARTS['a file with a challenge for credit']()).state()
  expect(JSON.parse(textForEditor(file))).toEqual(ASSESSED)
  expect(await (await FILES.json(file)).text()).toContain('A public note')
})

test('an answer to a link with the explanation keeps its mark, and needs no review', async () => {
  const tab = teacherTab()
  await tab.open(ASSESSED, { authored: true, challenge: 'lose' })
  const tasks = [linkOf(tab.state()), entryLinksOf(tab.state()).address]
  await tab.fault('crash', 'A')
  const answers = [linkOf(tab.state()), entryLinksOf(tab.state()).address]
  expect(answers.map(marksIn)).toEqual([['SECRETanswer'], []])
  for (const task of tasks) {
    const list = ['Name,Link', ...answers.map((link, i) => `Student ${i},${link}`)].join('\n')
    const { submissions } = await readClassList(list, { task })
    const assignment = await openAssignment(task, simulator)
    const marks = await markClass(assignment, submissions, { simulator, site: '' })
    expect(marks).toMatchObject(answers.map(() => ({ met: true, review: '' })))
    expect(marksIn(JSON.stringify(marks))).toEqual([])
  }
})

test('own pages that are added to another lecture stay skipped there', async () => {
  const tab = await STARTS['a lecture from another browser']()
  await tab.finish(addToCurrentLecture(tab.store))
  expect(marksIn(lectureText(storedLectures()[0]))).toEqual(['NOTEfirst', 'SECRETheading'])
  await expectNoLeak({ tab })
})

test('a lesson that is too long for a QR code does not give a skipped page instead', async () => {
  const tab = teacherTab()
  await tab.open(libraryDocument('lost-reply'), { authored: true })
  await tab.edit(skipRow((await tab.rows())[1].key, true))
  const [, row] = await tab.rows()
  await tab.edit(rewordRow(row.key, (words) => ({ ...words, title: 'SECRETheading' })))
  await tab.jump(row)
  expect(addressInLesson('', tab.state()).length).toBeGreaterThan(LARGE_QR_MAX_LENGTH)
  expect(marksIn(addressOfPage('', tab.state()))).toEqual([])
})
