// @slow
// A Sandbox survives a reload and a visit to another lesson.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { signLink } from '../../../sharing/links/signed.ts'
import { testPage } from '../../../testing/page/page.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { press } from '../../experimenting/sandbox/pressing.ts'
import { startAgain } from '../modes/places.ts'
import { showAnswer } from '../modes/sandbox-answer.ts'
import { keepSandboxes } from './kept-sandboxes.ts'
import { linkOf, readLink } from './link.ts'

const stored = new Map<string, string>()

beforeEach(() => {
  stored.clear()
  vi.stubGlobal('sessionStorage', newStorage(stored))
})
afterEach(() => vi.unstubAllGlobals())

async function loaded(id: string, embed = false) {
  const page = testPage()
  page.store.setState({ embed })
  const unload = keepSandboxes(page.store)
  await page.open(libraryDocument(id))
  const visit = (place) => page.act((s) => s.visit(place))
  return { ...page, unload, visit, link: () => linkOf(page.state()) }
}

async function prepared(id: string, embed = false) {
  const page = await loaded(id, embed)
  await page.visit('sandbox')
  await page.act((s) => (s.mode.kind === 'shell' ? s.typeLine('W1', 'ls') : press(page.store, 0)))
  await page.act((s) => s.setTab('timeline'))
  return { ...page, work: page.link() }
}

test.each(['two-phase-commit', 'whole-system'])(
  'the Sandbox of %s survives a reload in the Lesson',
  async (id) => {
    const page = await prepared(id)
    await page.visit('lesson')
    const reloaded = await loaded(id)
    expect([page.state().notice, reloaded.state().notice]).toEqual([null, null])
    expect(reloaded.link()).toBe(page.link())
    await reloaded.visit('sandbox')
    expect(reloaded.link()).toBe(page.work)
    await reloaded.visit('lesson')
    expect(reloaded.link()).toBe(page.link())
  },
)

test.each(['without storage', 'in a frame'])(
  '%s, it survives a visit to another lesson',
  async (where) => {
    if (where === 'without storage') vi.stubGlobal('sessionStorage', undefined)
    const page = await prepared('two-phase-commit', where === 'in a frame')
    await page.open(libraryDocument('lost-reply'), { entersSandbox: true })
    expect(page.state().inputs.interventions).toEqual([])
    await page.open(libraryDocument('two-phase-commit'), { entersSandbox: true })
    expect([page.link(), stored.size]).toEqual([page.work, 0])
  },
)

test('it survives a challenge, and a user’s scenario with the same id has its own', async () => {
  const page = await prepared('two-phase-commit')
  const { document } = page.state()
  await page.open(document, { challenge: document.challenges[0].id })
  await page.open({ ...document, title: 'Mine' }, { authored: true, entersSandbox: true })
  expect(page.state().inputs.interventions).toEqual([])
  await page.open(document, { entersSandbox: true })
  expect(page.link()).toBe(page.work)
})

test('a link to a Sandbox opens its own session', async () => {
  const page = await prepared('two-phase-commit')
  await page.open(libraryDocument('lost-reply'))
  const link = signLink('p.two-phase-commit@3~byHand=on!do=1ms:crash:P1!horizon=1000000!t=1000000')
  const { opening } = await readLink(link, libraryDocument)
  await page.act((s) => s.openRun(opening))
  for (const place of ['lesson', 'sandbox']) await page.visit(place)
  expect(page.state().inputs.interventions).toEqual(opening.inputs.interventions)
})

test('Start again removes what was stored', async () => {
  const page = await prepared('two-phase-commit')
  page.unload()
  expect(stored.size).toBe(1)
  await page.act(() => startAgain(page.store))
  page.unload()
  expect(stored.size).toBe(0)
})

test('a damaged entry gives a new Sandbox, and a notice', async () => {
  stored.set('one-machine.sandbox.two-phase-commit', '#s=1p.two-phase-commit@3~byHand=on!do=')
  const page = await loaded('two-phase-commit')
  expect(page.state().notice?.sentence).toMatch(/cannot be opened/)
  await page.visit('sandbox')
  expect(page.state()).toMatchObject({
    mode: { kind: 'operations' },
    inputs: { interventions: [] },
  })
})

test('a reload during an answer keeps its sentences and the way back', async () => {
  const page = await prepared('two-phase-commit')
  await page.act((s) => showAnswer(page.store, s.document.byHand.questions[1]))
  page.unload()
  const { store, state, act } = testPage()
  keepSandboxes(store)
  const { opening } = await readLink(page.link(), libraryDocument)
  await act((s) => s.openRun(opening))
  expect(state().mode.answer).toEqual(page.state().mode.answer)
  await act((s) => s.undo())
  expect(linkOf(state())).toBe(page.work)
})

test.each(['the Lesson', 'an answer'])(
  'if storage is full, leaving for %s says so, and a reload does not bring back the older Sandbox',
  async (next) => {
    const page = await prepared('two-phase-commit')
    page.unload()
    sessionStorage.setItem = () => {
      throw new Error('The quota has been exceeded.')
    }
    await page.act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'P1' }))
    if (next === 'the Lesson') await page.visit('lesson')
    else await page.act((s) => showAnswer(page.store, s.document.byHand.questions[1]))
    expect(page.state().notice?.sentence).toMatch(/cannot store your Sandbox/)
    const reloaded = await loaded('two-phase-commit')
    await reloaded.visit('sandbox')
    expect(reloaded.state().inputs.interventions).toEqual([])
  },
)

test('a Sandbox whose run has failed is not kept, and the page says so', async () => {
  const page = await prepared('two-phase-commit')
  page.store.setState({ refused: 'The simulator stopped.' })
  await page.open(libraryDocument('lost-reply'))
  expect(page.state().notice?.sentence).toMatch(/run has failed/)
})
