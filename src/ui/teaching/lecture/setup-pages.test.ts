// @slow
// Pages that are made of a scenario begin after its setup, and number its transactions as it does.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { pageUser } from '../../../testing/page/page-user.ts'
import { resolved } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { openResolved } from '../../authoring/own-scenario/showing.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { timelineScenes } from '../../views/timeline/scene.ts'
import { addAllPages } from './adding.ts'
import { startCorrection } from './correcting.ts'
import { readRows } from './outline.ts'
import { showRow } from './outline-here.ts'

beforeEach(() => {
  emptyBrowser(vi.stubGlobal)
  vi.stubGlobal('location', new URL('https://example.org/'))
})
afterEach(() => vi.unstubAllGlobals())

test.each([
  ['system two-phase-commit\nsetup C run 1\nC run 2'],
  ['system whole-system\nsetup W1 echo 1 > a\nW1 begin; echo 2 > a'],
])('the caption and the picture both say T1: %j', async (text) => {
  const [{ store, state, act, finish }, written] = [pageUser(), await resolved(text)]
  const drawn = () => {
    const settings = { tab: 'timeline', timeRange: null, unfolded: [] }
    const { panels } = timelineScenes()(
      pictureRuns(state()),
      { width: 1200, height: 600 },
      settings,
    )
    return panels[0].sketch.shapes.flatMap((shape) => shape.text ?? []).join(' ')
  }
  await act(() => openResolved(store, written))
  await finish(addAllPages(store))
  const rows = await readRows(state().lecture)
  expect(rows).toHaveLength(1)
  expect(rows[0].step.text).toMatch(/\bT1\b/)
  await finish(showRow(store, rows[0]))
  expect(drawn()).toMatch(/\bT1\b/)
  expect(drawn()).not.toMatch(/\bT2\b/)
  await act(() => startCorrection(store, rows[0].step))
  expect(drawn()).not.toMatch(/\bT2\b/)
})
