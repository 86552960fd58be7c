// @slow
// A scenario reaches a class as a link, a file or pages.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { withoutMarks } from '../../../analysis/wording/marks.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink } from '../../../sharing/links/link.ts'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { openFile } from '../../site/loading/open-file.ts'
import { comparisonsHere } from '../../store/changes/before.ts'
import { linkOf } from '../../store/links/link.ts'
import { placeOf } from '../../store/modes/mode.ts'
import { startAgain } from '../../store/modes/places.ts'
import { actionsOf, progressWords } from '../../store/modes/replay.ts'
import { explainFaults } from '../../store/modes/shell.ts'
import { titleHere } from '../../store/own-scenario.ts'
import { advanceClock, canAdvance, clockOf, isPaused } from '../../store/playback/sandbox-clock.ts'
import { addAllPages, addWhatIsOnScreen } from '../../teaching/lecture/adding.ts'
import { readRows } from '../../teaching/lecture/outline.ts'
import { outlineHere, showRow } from '../../teaching/lecture/outline-here.ts'
import { storedLectures } from '../../teaching/lecture/stored-lecture.ts'
import { FILES, fileStem } from '../../teaching/share/files.ts'
import { linkToReplay, sharedLink } from '../../teaching/share/share-dialog.tsx'
import { studentsLesson } from '../../teaching/share/students-lesson.ts'
import { reword } from './keeping.ts'
import { SCENARIOS } from './stored-scenarios.ts'

const newBrowser = () => {
  vi.stubGlobal('localStorage', newStorage())
  vi.stubGlobal('sessionStorage', newStorage())
}
beforeEach(newBrowser)
afterEach(() => vi.unstubAllGlobals())

const WORDS = { title: '<b>Two</b> & “one”', instructions: 'Press **Next.\nWhy is {x} 2 * 3? 🙂' }
const line = (ms, target, text) => ({ time: ms * 1e6, action: 'type', target, text })
const ACTIONS = [
  line(200, 'W1', 'echo 90 > savings'),
  { time: 600e6, action: 'crash', target: 'F1' },
  line(700, 'W1', 'echo 80 > savings'),
  line(700, 'W2', 'pwd'),
]

async function author(actions = ACTIONS) {
  const tab = scenarioTab()
  await tab.make('')
  await tab.act((s) => s.change({ interventions: [...s.inputs.interventions, ...actions] }))
  await tab.act(() => reword(tab.store, WORDS))
  return tab
}

async function student(link) {
  newBrowser()
  const tab = scenarioTab({ plays: false })
  await tab.follow(link)
  return tab
}

test('a student goes through the actions with Next and Back, and can then act', async () => {
  const { store, state, act, type, lines } = await student(linkToReplay((await author()).state()))
  expect(state().ownScenario).toEqual(WORDS)
  const seen = [progressWords(state())]
  expect([state().playing, isPaused(state())]).toEqual([false, true])
  for (const direction of [1, 1, 1, 1, -1, -1, -1, -1]) {
    await act((s) => s.storyStep(direction))
    if (state().playing) await act(() => advanceClock(store, 1000))
    expect(state().playing).toBe(false)
    seen.push(progressWords(state()))
  }
  const [start, ...rests] = [0, 1, 2, 4].map((n) => `${n} of 4`)
  expect(seen).toEqual([start, ...rests, rests[2], rests[1], rests[0], start, start])
  // A second press completes the motion, and a slide remote never leads into the library's lesson.
  await act((s) => s.present(true))
  for (let i = 0; i < 9; i++) await act((s) => s.storyStep(1))
  expect([placeOf(state()), canAdvance(state())]).toEqual(['sandbox', false])
  await type('ls')
  expect([lines().at(-1), state().playing]).toEqual(['ls', true])
  await act((s) => s.visit('map'))
  expect([placeOf(state()), titleHere(state())]).toEqual(['map', WORDS.title])
  expect(SCENARIOS.latest().entries).toEqual([])
})

test('a student’s Start again keeps the author’s actions, also after a reload', async () => {
  const tab = await student(linkToReplay((await author()).state()))
  await tab.type('ls')
  const reloaded = scenarioTab({ plays: false })
  await reloaded.follow(linkOf(tab.state()))
  for (const { store, state, act, lines } of [tab, reloaded]) {
    await act(() => startAgain(store))
    expect([actionsOf(state()), progressWords(state())]).toEqual([ACTIONS, '0 of 4'])
    await act((s) => s.undo())
    expect(lines()).toContain('ls')
  }
})

test('without its actions, the link opens the author’s machines in an empty Sandbox', async () => {
  const { state } = await student(sharedLink((await author()).state(), true, { hasNotes: false }))
  expect([placeOf(state()), actionsOf(state()), state().ownScenario]).toEqual([
    'sandbox',
    [],
    WORDS,
  ])
  expect([state().inputs.parameters.pool, isPaused(state())]).toEqual([4, false])
})

test('the file opens as the same scenario, and an edited one as a saved session with the same run', async () => {
  const { state, act } = await author([])
  const named = ACTIONS.map((each) => ({ ...each, target: each.target.replace('W1', 'alice') }))
  const {
    parameters,
    interventions: [opening],
  } = state().inputs
  await act((s) =>
    s.change({
      parameters: { ...parameters, names: 'W1:alice' },
      interventions: [{ ...opening, target: 'alice' }, ...named],
    }),
  )
  const text = await (await FILES.json(state())).text()
  expect(fileStem(state())).toBe('b-two-b-one')
  newBrowser()
  const reader = scenarioTab()
  const open = (text) =>
    reader.finish(openFile(reader.store, libraryDocument, { name: 'a.json', text }))
  for (let i = 0; i < 2; i++) await open(text)
  expect(reader.state().ownScenario).toMatchObject(WORDS)
  expect(actionsOf(reader.state())).toEqual(named)
  expect(SCENARIOS.latest().entries.map(({ title }) => title)).toEqual([WORDS.title])
  const records = ({ run }) => [run.trace.length, run.summary.metrics]
  expect(records(reader.state())).toEqual(records(state()))
  await open(JSON.stringify({ ...JSON.parse(text), subtitle: 'Edited' }))
  expect([reader.state().ownScenario, titleHere(reader.state())]).toEqual([null, WORDS.title])
  expect(records(reader.state())).toEqual(records(state()))
})

const stepsOf = ({ lessons }) => decodeLink(lessons[0].link.join('')).state.annotation.steps

test.each([
  ['without a fault', ACTIONS.slice(0, 1), ['W1: echo 90 > savings']],
  [
    'with a fault',
    ACTIONS,
    ['W1: echo 90 > savings', 'Crash F1', 'W1: echo 80 > savings', 'W2: pwd'],
  ],
])('%s, the lecture and the slides have a page for each action', async (_, actions, headings) => {
  const { store, state, finish } = await author(actions)
  const exported = stepsOf(await studentsLesson(state(), { hasNotes: false }))
  await finish(addAllPages(store))
  const [first, ...pages] = stepsOf(storedLectures()[0])
  expect([first.title, withoutMarks(first.text)]).toEqual([WORDS.title, WORDS.instructions])
  expect(pages.map(({ title }) => title)).toEqual(headings)
  for (const { title, text } of pages) {
    expect(text).toMatch(/^Result: |^No command has ended/)
    expect(text).not.toContain(title)
  }
  expect(exported.map(({ text }) => text)).toEqual([first, ...pages].map(({ text }) => text))
  expect([storedLectures()[0].title, titleHere(state())]).toEqual([WORDS.title, WORDS.title])
})

test('the pages of a fault’s explanation do not repeat their headings', async () => {
  const { store, act, finish } = await author([
    ...ACTIONS.slice(0, 2),
    line(700, 'W2', 'cat savings'),
  ])
  await act(() => explainFaults(store))
  await finish(addAllPages(store))
  expect(stepsOf(storedLectures()[0]).map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^This is because they are a majority/),
  )
  for (const { title, text } of stepsOf(storedLectures()[0]))
    expect(withoutMarks(text)).not.toContain(title.replace(/[.…]$/, ''))
})

test('Compare offers a scenario without its faults, and never with the lesson’s machines', async () => {
  expect(comparisonsHere((await author([])).state())).toEqual([])
  expect(comparisonsHere((await author()).state())).toEqual([{ kind: 'faults' }])
})

test('its outline has the scenario alone, and a figure is headed by the latest action', async () => {
  const tab = await author(ACTIONS.slice(3))
  const rows = () => readRows(outlineHere(tab.state()))
  const titles = async () => (await rows()).map(({ title }) => title)
  expect(await titles()).toEqual([WORDS.title])
  const { id } = tab.state().ownScenario
  await tab.finish(showRow(tab.store, (await rows())[0]))
  expect(tab.state().ownScenario.id).toBe(id)
  await tab.act((s) => s.seek({ time: clockOf(s).stopNs, ordinal: -1 }))
  await tab.finish(addWhatIsOnScreen(tab.store))
  expect(await titles()).toEqual([WORDS.title, 'W2: pwd'])
  expect((await rows())[0].opening.ownScenario).toEqual(WORDS)
})
