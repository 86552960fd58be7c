// @slow
// A teacher's step keeps the chart that was on screen.
import { beforeEach, expect, test } from 'vitest'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { linkOfPart } from '../../../sharing/links/lecture-pages.ts'
import { startLink } from '../../../testing/page/lecturer.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { rowsOfSteps, stepOnScreen, stepsOfExplanation } from '../../teaching/lecture/new-steps.ts'
import { withCharts } from '../../views/timeline/page-charts.ts'
import { demonstrate } from '../changes/demonstration.ts'
import { offeredLevel } from '../inside/level-here.ts'
import { endOf } from '../playback/lesson-playback.ts'
import { chartHere, pictureOfNewStep } from './chart.ts'
import { pictureRuns } from './step-focus.ts'

const SLIDE = { width: 840, height: 600 }
const stillOf = (state) => sceneOf(withCharts(state, pictureRuns(state)), undefined, SLIDE).at(-1)

/** The teacher's steps, each made of the screen as it is then. */
const steps = []
beforeEach(() => void steps.splice(0))

const addStep = ({ state }, more = {}) => steps.push({ ...stepOnScreen(state()), ...more })

/** The state on each page that a student reaches with Next. */
async function pagesOf({ state }, count) {
  const [{ part }] = await rowsOfSteps(state(), steps)
  return pagesAt(linkOfPart(part), count)
}

async function pagesAt(link, count) {
  const student = pageUser()
  await student.follow(link)
  const pages = [student.state()]
  while (pages.length < count) {
    await student.act((s) => s.storyStep(1))
    pages.push(student.state())
  }
  return pages
}

async function atSavedFile() {
  const teacher = pageUser()
  const document = libraryDocument('whole-system')
  const interventions = [{ time: 0, action: 'type', target: 'W1', text: 'echo hi > a' }]
  const inputs = { ...defaultInputs(document), interventions }
  await teacher.open(document, { inputs, tab: 'timeline' })
  await teacher.act((s) => s.seek(endOf(s)))
  return teacher
}

test('steps on a demonstration keep their tabs and its struck words, also with a question', async () => {
  const teacher = pageUser()
  await teacher.open(libraryDocument('two-phase-commit'))
  await teacher.act(() => demonstrate(teacher.store, { rule: 'commit', kind: 'without' }))
  const choices = ['Yes', 'No'].map((text) => ({ text, is: '=', value: '' }))
  const question = { text: 'Is it safe?', choices, correct: 1, because: '' }
  const tabs = ['states', 'timeline', 'wire', 'diagram']
  steps.push({ ...stepsOfExplanation(teacher.state())[0], question })
  for (const tab of tabs) {
    teacher.state().setTab(tab)
    addStep(teacher)
  }
  const [asking, ...pages] = await pagesOf(teacher, 6)
  expect([asking, ...pages].map((page) => chartHere(page).tab)).toEqual(['rules', 'rules', ...tabs])
  expect(
    stillOf(asking).sketch.targets.find(({ entity }) => entity === 'commit').description,
  ).toMatch(/lacks “force COMMIT/)
  expect(pages.slice(2).map((page) => stillOf(page).name)).toEqual([
    'Events over time',
    'Signals on the cable',
    'Sequence diagram',
  ])
})

test('a step on a Python protocol’s demonstration keeps its parameters', async () => {
  const teacher = pageUser()
  await teacher.open(libraryDocument('paxos'))
  await teacher.act(() => demonstrate(teacher.store, { rule: 'propose', kind: 'without' }))
  steps.push(...stepsOfExplanation(teacher.state()))
  const [page] = await pagesOf(teacher, 1)
  expect(stillOf(page).sketch.targets.some(({ description }) => /lacks/.test(description))).toBe(
    true,
  )
})

test('a step on the Timeline keeps the range that was drawn', async () => {
  const teacher = await atSavedFile()
  const { time } = teacher.state().cursor
  addStep(teacher, pictureOfNewStep(teacher.state(), { from: -1e6, to: time }))
  const [page] = await pagesOf(teacher, 1)
  expect([chartHere(page).tab, pictureRuns(page)[0].step.first.time]).toEqual(['timeline', 0])
})

test('steps on the whole system keep the Timeline and the Files, and never show Activity', async () => {
  const teacher = await atSavedFile()
  const [timeline, files] = [
    { tab: 'timeline', figure: 'sequence' },
    { tab: 'diagram', figure: 'replicas' },
  ]
  expect(chartHere(teacher.state())).toEqual(timeline)
  for (const press of [{}, files, { tab: 'timeline' }]) {
    teacher.store.setState(press)
    addStep(teacher)
  }
  expect((await pagesOf(teacher, 3)).map(chartHere)).toEqual([timeline, files, timeline])
})

test('a step inside a command keeps the command’s messages', async () => {
  const teacher = await atSavedFile()
  const { name, topic } = offeredLevel(teacher.state())
  teacher.store.setState({ inside: name, tab: 'diagram' })
  addStep(teacher)
  const [page] = await pagesOf(teacher, 1)
  expect(pictureRuns(page)[0].step.show).toEqual({ topic })
  expect(stillOf(page).name).toBe('Sequence diagram')
})

test('a stored step has the scenario’s figure, and leaves the tab to the student', async () => {
  const teacher = await atSavedFile()
  const { cursor, inputs } = teacher.state()
  steps.push({ time: cursor.time, title: '', text: 'A caption.' })
  const annotation = { title: '', takeaway: '', steps }
  const pages = await pagesAt(startLink('whole-system', { annotation }, inputs), 2)
  expect(pages.map((page) => chartHere(page).figure)).toEqual(['activity', 'activity'])
  expect(pages[1].document.story[0].tab).toBeUndefined()
})
