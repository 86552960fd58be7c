// @slow
// An edit of the code changes the scenario, and leaves a teacher's pages or a challenge on top of it.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { exercises, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { marksIn } from '../../../testing/fixtures/private-lecture.ts'
import { startLink } from '../../../testing/page/lecturer.ts'
import { emptyBrowser, teacherTab } from '../../../testing/page/teacher-walk.ts'
import { entryLinksOf } from '../../store/links/entry-links.ts'
import { challengeHere, maySearch } from '../../store/scenario.ts'
import { draftChallenge } from '../../store/story/annotating.ts'
import { stepHere } from '../../store/story/steps.ts'
import { addWhatIsOnScreen } from '../../teaching/lecture/adding.ts'
import { changeStep } from '../../teaching/lecture/own-steps.ts'
import { rewordRow } from '../../teaching/lecture/rewording.ts'
import { linkContents } from '../../teaching/share/share-dialog.tsx'
import { editCode, loadCode, openCode, useCode } from './session.ts'

const lesson = libraryDocument('leader-election')
const EDITED = `${lesson.protocol}# A comment\n`
const run = { switches: {}, seed: 1, interventions: [] }
const STEPS = {
  ...{ title: 'Mine', takeaway: '', run },
  steps: [{ time: 5e6, title: 'First', text: 'It begins.', note: 'NOTEfirst' }],
}
const CHALLENGE = {
  ...{ goal: 'Silence them.', hint: '', faults: 1, actions: ['crash'] },
  ...{ metric: 'messagesSent', is: '=', value: '0' },
}
const challengeLink = (fields) =>
  startLink(lesson.id, {
    challenge: 'challenge',
    annotation: { title: '', steps: [], takeaway: '', run, challenge: { ...CHALLENGE, ...fields } },
  })

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

async function type({ store, act }, text) {
  await act(() => openCode(store))
  await act(() => {
    editCode(store, text, false)
    loadCode(store)
  })
}

test('own pages and their notes outlast an edit, and return after one that they do not fit', async () => {
  const tab = teacherTab()
  const [{ key, values }] = lesson.switches
  const switches = { [key]: values.at(-1).value }
  await tab.add(
    startLink(lesson.id, { annotation: { ...STEPS, runs: [{ title: '', ...run, switches }] } }),
  )
  await tab.jump((await tab.rows())[0])
  await type(tab, EDITED)
  expect([tab.state().document.protocol, stepHere(tab.state()).note]).toEqual([EDITED, 'NOTEfirst'])
  await type(tab, EDITED.replaceAll(key, 'renamed'))
  expect(tab.state().notice.sentence).toContain('pages do not fit this code')
  expect(marksIn(entryLinksOf(tab.state()).address)).toEqual([])
  await type(tab, EDITED)
  expect([tab.state().annotation.title, tab.state().notice]).toEqual(['Mine', null])
})

test('the page and Share say that an edit of the code is not in the lecture', async () => {
  const tab = teacherTab()
  await tab.add(startLink(lesson.id))
  expect(linkContents(tab.state(), true, false)).not.toContain('code')
  await type(tab, EDITED)
  expect(tab.state().notice.sentence).toContain('Your lecture keeps its code')
  expect(linkContents(tab.state(), true, false)).toContain('the code with which it was added')
})

test('a page that is added with edited code keeps its lecturer’s words', async () => {
  const tab = teacherTab()
  await tab.add(startLink(lesson.id))
  const [row] = await tab.rows()
  await tab.edit(rewordRow(row.key, (old) => ({ ...old, title: 'Mine', note: 'NOTEmine' })))
  await type(tab, EDITED)
  await tab.finish(addWhatIsOnScreen(tab.store))
  const { title, opening } = await tab.here()
  expect([title, opening.document.protocol]).toEqual(['Mine', EDITED])
  expect(marksIn(entryLinksOf(tab.state()).address)).toEqual([])
})

test('a new note leaves an edit of the code on screen, and out of the stored lecture', async () => {
  const tab = teacherTab()
  await tab.add(startLink(lesson.id, { annotation: STEPS }))
  const [row] = await tab.rows()
  await tab.jump(row)
  await type(tab, EDITED)
  await tab.edit(changeStep(row.key, { ...row.step, note: 'NOTEsecond' }))
  await tab.act(() => openCode(tab.store))
  expect([tab.state().document.protocol, useCode.getState().text]).toEqual([EDITED, EDITED])
  expect(stepHere(tab.state()).note).toBe('NOTEsecond')
  expect((await tab.rows())[0].opening.document.protocol).toBe(lesson.protocol)
  expect(marksIn(entryLinksOf(tab.state()).address)).toEqual([])
})

test.each([
  ['the library’s', {}],
  ['an own', { annotation: STEPS }],
])('Add what is on screen adds %s page with the edited code', async (_, link) => {
  const tab = teacherTab()
  await tab.add(startLink(lesson.id, link))
  await type(tab, EDITED)
  await tab.finish(addWhatIsOnScreen(tab.store))
  const codes = (await tab.rows()).map(({ opening }) => opening.document.protocol)
  expect(codes.filter((code) => code !== lesson.protocol)).toEqual([EDITED])
  expect(tab.state().document.protocol).toBe(EDITED)
})

test.each([
  ['a student', (tab) => tab.follow(challengeLink({ purpose: 'credit' }))],
  ['a student of an earlier release', (tab) => tab.follow(challengeLink({ showMe: false }))],
  [
    'its author',
    async (tab) => {
      await tab.open(lesson)
      await tab.act(() => draftChallenge(tab.store, { ...CHALLENGE, purpose: 'credit' }))
    },
  ],
])('%s cannot change the code of a challenge for credit', async (_, open) => {
  const tab = teacherTab()
  await open(tab)
  const before = tab.state()
  await type(tab, EDITED)
  expect(useCode.getState().text).toBe(lesson.protocol)
  expect(tab.state().document).toBe(before.document)
  expect(tab.state().annotation).toBe(before.annotation)
})

test('a challenge for practice keeps its goal after an edit, and so does its form', async () => {
  const tab = teacherTab()
  await tab.follow(challengeLink({ purpose: 'practice' }))
  await type(tab, EDITED)
  expect(challengeHere(tab.state()).goal).toBe(CHALLENGE.goal)
  await tab.act(() => draftChallenge(tab.store, CHALLENGE))
  await type(tab, `${EDITED}# Another\n`)
  const { mode, annotation, document } = tab.state()
  expect([mode.kind, annotation.challenge.goal]).toEqual(['draft', CHALLENGE.goal])
  expect(document.protocol).toContain('# A comment\n# Another')
})

test('an exercise’s code can be changed in a challenge for credit, which stays locked', async () => {
  const tab = teacherTab()
  const exercise = exercises.find((each) => each.exercise)
  const annotation = {
    title: '',
    steps: [],
    takeaway: '',
    run,
    challenge: { ...CHALLENGE, purpose: 'credit' },
  }
  await tab.follow(startLink(exercise.id, { challenge: 'challenge', annotation }))
  await type(tab, `${exercise.protocol}# A repair\n`)
  expect([tab.state().document.protocol.endsWith('# A repair\n'), maySearch(tab.state())]).toEqual([
    true,
    false,
  ])
})
