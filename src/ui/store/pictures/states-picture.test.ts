// @slow
// The States tab: what it draws, and when it gives way.

import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { pageUser } from '../../../testing/page/page-user.ts'
import { legibleSize, sizeBeforeZoom } from '../../drawing/picture/legible-height.ts'
import { scaleFor, sceneOf } from '../../drawing/picture/scene.ts'
import { linkOf, readLink } from '../links/link.ts'
import { isAtTakeaway } from '../modes/mode.ts'
import { isAsking } from '../story/questions.ts'
import { pictureRuns } from './step-focus.ts'
import { hasTab, tabHere } from './tab.ts'

const { state, act, open, follow } = pageUser()
const LAPTOP = { width: 1006, height: 630 }
const PROJECTOR = { width: 930, height: 650 }
const COMMIT = ['Machines', 'The coordinator’s states', 'A participant’s states']

function panelsAt(box = LAPTOP) {
  const runs = pictureRuns(state())
  const size = legibleSize(runs, box)
  return sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size)))
}
/** Without the title of the run. */
const names = () => panelsAt().map(({ name }) => name.replace(/^.*: (?=[A-Z])/, ''))

function expectDrawn(titles) {
  expect(names().slice(-titles.length)).toEqual(titles)
  for (const box of [LAPTOP, PROJECTOR])
    expect(panelsAt(box).flatMap(({ sketch }) => sketch.problems)).toEqual([])
}

test.each([
  ['two-phase-commit', COMMIT],
  ['coordinator-in-doubt', COMMIT],
  ['raft-election', ['The state of each server']],
  ['computer-room', ['MSI: the states of a line']],
])('%s has its states on every page but an open question', async (id, titles) => {
  const lesson = libraryDocument(id)
  await open(lesson, { page: { step: lesson.story[0].id }, tab: 'states' })
  let questions = 0
  while (!isAtTakeaway(state())) {
    if (isAsking(state())) {
      questions++
      expect(names()).not.toContain(titles.at(-1))
    } else expectDrawn(titles)
    await act((s) => s.storyStep(1))
  }
  expect(questions).toBeGreaterThan(0)
  if (!lesson.byHand) return
  await act((s) => s.visit('sandbox'))
  expectDrawn(titles)
})

test('the choice survives a fault, the Sandbox, Present and a link', async () => {
  await open(libraryDocument('two-phase-commit'), { tab: 'diagram' })
  await act((s) => s.visit('sandbox'))
  for (const action of [
    (s) => s.setTab('states'),
    (s) => s.visit('lesson'),
    (s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'C' }),
    (s) => s.present(true),
    (s) => s.present(false),
    (s) => s.openRun(readLink(linkOf(s), libraryDocument).opening),
  ]) {
    await act(action)
    expectDrawn(COMMIT)
  }
})

test('a link to the figure of the states shows only the participants’', async () => {
  await follow('#s=1p.two-phase-commit@3!page=yes!figure=states.y5ab18')
  expect(tabHere(state())).toBe('diagram')
  expect(names()).toEqual(['Machines', 'A participant’s states'])
  expect(hasTab(state(), 'states')).toBe(true)
})

test('a lesson without a state diagram has no such tab', async () => {
  await open(libraryDocument('lost-reply'), { tab: 'states' })
  expect(tabHere(state())).toBe('diagram')
  expect(hasTab(state(), 'states')).toBe(false)
})
