// On the page, a scenario in the whole system keeps its beginning, alone and beside a compared run.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { replay } from '../../store/modes/replay.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { drawnTimeline, moveTimeline } from '../../store/pictures/timeline-zoom.ts'
import { timelineScenes } from './scene.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

const VALUES = [10, 20, 30, 40, 50, 60, 70]
const WRITES = VALUES.map((value) => `W1 echo ${value} > x`)
const textsOf = (sketch) => sketch.shapes.flatMap((shape) => shape.text ?? [])

async function chartOf(lines, width) {
  const tab = scenarioTab()
  await tab.write(['system whole-system', 'set pool=1 fileServers=1', ...lines].join('\n'))
  const layOut = timelineScenes()
  function look() {
    const { timeRange, cursor } = tab.state()
    const settings = { tab: 'timeline', timeRange, unfolded: [], isLive: true, hasEndings: true }
    const scene = layOut(pictureRuns(tab.state()), { width, height: 700 }, settings)
    drawnTimeline.set(tab.store, { ...scene, cursor: cursor.time, end: cursor.time })
    const [texts, second] = scene.panels.map(({ sketch }) => textsOf(sketch))
    return { ...scene, texts, second }
  }
  const pan = (shift) => {
    moveTimeline(tab.store, 1, shift)
    return look()
  }
  return { ...tab, look, pan }
}

test.each([430, 950])('in %i px, it scrolls to every value, and no further', async (width) => {
  const { look, pan } = await chartOf(WRITES, width)
  expect(look().isLong).toBe(true)
  expect(look().texts).toContain('WRITE 70')
  const seen = Array.from({ length: 20 }, () => pan(0.4).texts)
  expect(seen.at(-1)).toContain('WRITE 10')
  expect(seen.flat()).toEqual(expect.arrayContaining(VALUES.slice(0, -1).map((v) => `WRITE ${v}`)))
  // Only a zoom reveals the messages that prepare a write.
  expect(seen.flat().join()).not.toMatch(/READ|LOCATE/)
  expect(pan(-100).texts).toContain('WRITE 70')
})

test('the view follows a replay from the first line', async () => {
  const { look, act, store } = await chartOf(WRITES, 430)
  await act(() => replay(store))
  for (const value of VALUES) {
    await act((s) => s.storyStep(1, { isDirect: true }))
    if (store.getState().playing) await act((s) => s.storyStep(1))
    expect(look().texts.join()).toMatch(new RegExp(`\\b${value}\\b`))
  }
})

test('a short scenario does not scroll', async () => {
  expect((await chartOf(WRITES.slice(0, 2), 430)).look().isLong).toBe(false)
})

test('compared runs scroll together, and each reaches its own end', async () => {
  const { look, pan } = await chartOf(['compare fileServers=3', ...WRITES, 'W2 cat x'], 950)
  const { panels, texts, second } = look()
  expect(texts).toEqual(expect.arrayContaining(['Run 1: File servers: 1', 'reads 70']))
  expect(second).toEqual(expect.arrayContaining(['Run 2: File servers: 3', 'reads 70']))
  for (const { ending } of panels) expect(textsOf(ending)).toContain('W2’s “cat x”: 70.')
  for (const [shift, label] of [
    [100, 'WRITE 10'],
    [-100, 'reads 70'],
  ]) {
    const moved = pan(shift)
    for (const each of [moved.texts, moved.second]) expect(each).toContain(label)
  }
})
