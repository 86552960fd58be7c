// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { slideOf } from '../../../testing/library/lesson-pages.ts'
import { SLIDE_SIZES, slidesOf } from '../../../testing/library/slides.ts'
import { drawsRules } from './draws-rules.ts'
import { legibleSize, sizeBeforeZoom } from './legible-height.ts'
import { scaleFor, sceneOf } from './scene.ts'
import { boxAround, overlap } from './sketch.ts'

/** The picture's least size on a phone of 390×664, and the height between that phone's header and foot. */
const PHONE = { width: 390, height: 328 }
const IN_VIEW = 566

const sketchesOf = (runs, size) =>
  sceneOf(runs, undefined, sizeBeforeZoom(size, scaleFor(size))).map(({ sketch }) => sketch)
const lanesOf = (runs, size) => sketchesOf(runs, size).flatMap(({ lanes }) => lanes).length

test.each(['two-phase-commit', 'stale-cache', 'lost-reply'])(
  'on a phone, %s has every lane that a laptop has, in view without scrolling',
  async (id) => {
    const slides = (await slidesOf(libraryDocument(id))).filter(({ runs }) => !drawsRules(runs))
    expect(slides.length).toBeGreaterThan(5)
    for (const { name, runs } of slides) {
      const size = legibleSize(runs, PHONE)
      expect(lanesOf(runs, size), name).toBeGreaterThanOrEqual(lanesOf(runs, SLIDE_SIZES[0]))
      expect(size.height, name).toBeLessThanOrEqual(IN_VIEW)
    }
  },
)

test.each([
  ['primary-backup', 'silence'],
  ['eventual-consistency', 'absent'],
])('in %s, no label lies on the sign of a message that fails', async (id, step) => {
  const { runs } = await slideOf(id, step)
  for (const size of [legibleSize(runs, PHONE), ...SLIDE_SIZES]) {
    const { targets, tips } = sketchesOf(runs, size).at(-1)
    const labels = targets.filter(({ type }) => type === 'message')
    expect(Math.min(labels.length, tips.size)).toBeGreaterThan(1)
    for (const tip of tips.values())
      expect(labels.filter(({ box }) => overlap(box, boxAround(tip, 14, 14)))).toEqual([])
  }
})

test('on a phone, a triangle of machines keeps its shape above the rules', async () => {
  const { runs } = (await slidesOf(libraryDocument('snapshots'))).find(
    ({ name }) => name === 'rules',
  )
  const [stage] = sketchesOf(runs, legibleSize(runs, PHONE))
  const [top, left] = ['B1', 'B2'].map((name) =>
    stage.targets.find(({ entity }) => entity === name),
  )
  expect(left.box.y).toBeGreaterThan(top.box.y + top.box.height)
})

test('on a phone, the six hosts of host selection stand in one row', async () => {
  for (const { name, runs } of await slidesOf(libraryDocument('host-selection'))) {
    const [{ isStage, targets }] = sketchesOf(runs, legibleSize(runs, PHONE))
    const hosts = targets.filter(({ type, entity }) => type === 'machine' && /^H\d$/.test(entity))
    if (isStage) expect(new Set(hosts.map(({ box }) => box.y)).size, name).toBe(1)
  }
})
