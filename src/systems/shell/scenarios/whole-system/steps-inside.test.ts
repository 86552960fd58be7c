// @slow
import { expect, test } from 'vitest'
import { pathTo } from '../../../../analysis/inside/levels.ts'
import { panelsOf, slideOf } from '../../../../testing/library/lesson-pages.ts'

async function pageOf(id) {
  const slide = await slideOf('whole-system', id)
  const [{ model, step }] = slide.runs
  const path = pathTo(model, step.show.inside)
  const drawn = panelsOf(slide).flatMap(({ sketch }) => sketch.shapes.map(({ text }) => text))
  return { text: slide.text, step, path, level: path.at(-1), drawn }
}

test('each step opens a part of the one before, and its slide draws that level', async () => {
  const pages = await Promise.all(
    ['transaction', 'message', 'frame'].map((kind) => pageOf(`inside-${kind}`)),
  )
  expect(pages[2].path.slice(1).map(({ name }) => name)).toEqual(
    pages.map(({ level }) => level.name),
  )
  for (const { step, level } of pages) expect(step.first.time).toBe(level.from)
  for (const [i, label] of ['log COMMIT', 'F1 kernel', 'sending'].entries())
    expect(pages[i].drawn).toContain(label)
})

test('the captions quote the run', async () => {
  const { text, level } = await pageOf('inside-message')
  const whole = level.to - level.from
  const cable = level.shares.find(({ label }) => label === 'On the cable').ns
  expect(text).toContain(`${(whole / 1e6).toFixed(1)} ms`)
  expect(text).toContain(`${Math.round((100 * cable) / whole)} %`)
  const frame = await pageOf('inside-frame')
  expect(frame.text).toContain(`${Math.round((frame.step.to.time - frame.level.from) / 1e3)} µs`)
})
