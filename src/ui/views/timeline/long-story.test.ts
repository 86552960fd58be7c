// @slow
// On the page, a scenario in the whole system keeps its beginning, alone and beside a compared run.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { scenarioTab } from '../../../testing/page/scenario-author.ts'
import { emptyBrowser } from '../../../testing/page/teacher-walk.ts'
import { replay } from '../../store/modes/replay.ts'
import { pictureRuns } from '../../store/pictures/step-focus.ts'
import { drawnTimeline, moveTimeline } from '../../store/pictures/timeline-zoom.ts'
import { MOST_MESSAGES } from './rows.ts'
import { timelineScenes } from './scene.ts'

beforeEach(() => emptyBrowser(vi.stubGlobal))
afterEach(() => vi.unstubAllGlobals())

const VALUES = [10, 20, 30, 40, 50, 60, 70]
const WRITES = VALUES.map((value) => `W1 echo ${value} > x`)
const textsOf = (sketch) => sketch.shapes.flatMap((shape) => shape.text ?? [])

async function chartOf(lines, width, { values = 'pool=1 fileServers=1', isToScale } = {}) {
  const tab = scenarioTab()
  await tab.write(['system whole-system', `set ${values}`, ...lines].join('\n'))
  const layOut = timelineScenes()
  function look() {
    const { timeRange, cursor } = tab.state()
    const settings = { tab: 'timeline', timeRange, unfolded: [], isLive: true, hasEndings: true }
    const scene = layOut(
      pictureRuns(tab.state()),
      { width, height: 700 },
      { ...settings, isToScale },
    )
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

test('to scale, it also scrolls from its last line to its first', async () => {
  const { look, pan } = await chartOf(WRITES, 430, { isToScale: true })
  expect(look().axis.isElastic).toBeFalsy()
  expect(look().texts.join()).toMatch(/\b70\b/)
  expect(pan(100).texts.join()).toMatch(/\b10\b/)
  expect(look().isLong).toBe(true)
})

test.each([
  ['a build', 'pool=2', 'W1 make', 'most messages of the build'],
  ['other users', 'otherUsers=brief workstations=4', 'wait 3000 ms', 'builds and other users'],
])('with %s, the lines before and after keep their arrows', async (_, values, line, note) => {
  const { look, pan } = await chartOf(['W1 echo 90 > x', line, 'W1 cat x'], 950, { values })
  expect(textsOf(look().panels[0].ending).join(' ')).toContain(note)
  expect(look().texts).toContain('READ x')
  const first = look().isLong ? pan(100) : look()
  expect(first.range.from).toBeLessThan(50e6)
  expect(first.texts.join()).toContain('WRITE')
})

test('more arrows than a chart draws at once are scrolled through', async () => {
  const lines = Array.from({ length: 45 }, (_, i) => `${300 * (i + 1)} ms W1 echo ${i + 10} > x`)
  const { look, pan } = await chartOf(lines, 950, { values: 'pool=1 fileServers=3' })
  const { unfolded } = look().panels[0].plot.moment.model
  expect(unfolded.all.filter(({ type }) => type === 'message').length).toBeGreaterThan(
    MOST_MESSAGES,
  )
  expect(look().texts).toContain('x = 54')
  expect(pan(1000).texts).toContain('WRITE 10')
})
