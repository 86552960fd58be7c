import { expect, test } from 'vitest'
import { libraryDocument } from '../registry/catalogue.ts'
import { SLIDE_SIZES, slidesOf } from '../testing/library/slides.ts'
import { sceneOf } from '../ui/lesson/scene.ts'
import { timelineScenes } from '../ui/timeline/scene.ts'
import { withDiagramNames } from './lesson/diagram-names.ts'

const FITTED = { tab: 'timeline', timeRange: null, unfolded: [] } as const

test.each(['two-phase-commit', 'nested-transactions', 'sweep-after-crash'])(
  '%s counts its transactions from T1, in its text, pictures and reasons',
  async (id) => {
    const texts = (await slidesOf(libraryDocument(id))).flatMap(({ text, runs }) => [
      text,
      ...runs[0].model.work().decisions.map(({ act, reason }) => `${act} ${reason}`),
      ...[
        ...sceneOf(runs, undefined, SLIDE_SIZES[0]),
        ...timelineScenes()(runs, SLIDE_SIZES[0], FITTED).panels,
      ].flatMap(({ sketch }) => sketch.shapes.map(({ full }) => full)),
    ])
    expect(texts.join(' ')).toMatch(/\bT1\b/)
    expect(texts.filter((text) => /\bT\d\d/.test(text))).toEqual([])
  },
)

test('the Diagram has a band for the transaction before its commit begins', async () => {
  const [{ runs }] = await slidesOf(libraryDocument('two-phase-commit'))
  const shapes = sceneOf(runs, undefined, SLIDE_SIZES[0]).flatMap(({ sketch }) => sketch.shapes)
  expect(shapes.map(({ text }) => text)).toContain('T1: active')
})

test('the inspector calls a branch as the picture does', async () => {
  const [{ runs }] = await slidesOf(libraryDocument('two-phase-commit'))
  const [{ model }] = runs
  expect(withDiagramNames(model, model.trace.find('P1/T50'), 'T50 on P1')).toBe('T1 on P1')
})
