// @slow
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { testPage } from '../../../testing/page/page.ts'
import { newStorage } from '../../../testing/page/storage.ts'
import { linkOf, readLink } from '../links/link.ts'
import { linkToStep } from '../links/plain-links.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { readProgress } from '../progress.ts'
import { recordProgress } from './progress.ts'
import { stepHere } from './steps.ts'

const lesson = libraryDocument('two-phase-commit')
const stored = new Map()
const KEY = 'one-machine.progress'

beforeEach(() => {
  stored.clear()
  vi.stubGlobal('localStorage', newStorage(stored))
})
afterEach(() => vi.unstubAllGlobals())

async function opened(opening = {}) {
  const page = testPage()
  recordProgress(page.store)
  await page.open(lesson, opening)
  return { ...page, next: () => page.act((s) => s.storyStep(1)) }
}

test('a lesson is begun by turning a page, and its stored step opens again', async () => {
  const { state, next } = await opened()
  expect(readProgress()).toEqual([])
  await next()
  await next()
  expect(readProgress()).toEqual([{ lesson: lesson.id, step: 'instant' }])
  expect(linkToStep(lesson, 'instant')).toBe(linkOf(state()))
  const { opening } = await readLink(linkToStep(lesson, 'instant'), libraryDocument)
  expect(stepHere((await opened(opening)).state()).id).toBe('instant')
})

test('a stored step that the lesson lacks opens its start, with a notice', async () => {
  const { opening, ignored } = await readLink(linkToStep(lesson, 'nowhere'), libraryDocument)
  expect(ignored).toBe(
    'This lesson has no step “nowhere”, so it opens at its start. It may need a newer One Machine.',
  )
  expect(linkOf((await opened(opening)).state())).toBe(linkOf((await opened()).state()))
})

test('the takeaway finishes a lesson, which stays finished when it is read again', async () => {
  const { state, act, next } = await opened({ page: { step: 'rules' } })
  while (!isAtTakeaway(state())) await next()
  expect(readProgress()).toEqual([{ lesson: lesson.id, isFinished: true }])
  await act((s) => s.storyStep(-1))
  expect(readProgress()).toEqual([
    { lesson: lesson.id, step: 'rules-after-failure', isFinished: true },
  ])
})

test('links, experiments and the Sandbox store nothing', async () => {
  const { act, open } = await opened({ page: { step: 'yes' } })
  await open(lesson, { page: { step: 'lesson-takeaway' } })
  await open(lesson, { page: { step: 'instant' } })
  await act((s) => s.intervene({ time: 80e6, action: 'crash', target: 'C' }))
  await act((s) => s.visit('sandbox'))
  expect(readProgress()).toEqual([])
})

test('a teacher’s copy with the same id stores nothing', async () => {
  await (await opened({ authored: true })).next()
  expect(readProgress()).toEqual([])
})

test.each(['{', 'null', '7', '{"lesson":"paxos"}', '[null,3,{"lesson":"paxos","step":"a!b"}]'])(
  'the damaged entry %s is replaced',
  async (text) => {
    stored.set(KEY, text)
    expect(readProgress()).toEqual([])
    await (await opened()).next()
    expect(readProgress()).toEqual([{ lesson: lesson.id, step: 'yes' }])
  },
)

test('a lesson works without storage', async () => {
  vi.stubGlobal('localStorage', undefined)
  const { state, next } = await opened()
  await next()
  expect(stepHere(state()).id).toBe('yes')
  expect(readProgress()).toEqual([])
})
