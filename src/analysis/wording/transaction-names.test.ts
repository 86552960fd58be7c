// @slow
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { SLIDE_SIZES, slidesOf } from '../../testing/library/slides.ts'
import { TeacherPictures } from '../../testing/release/step-effects.ts'
import { sceneOf } from '../../ui/drawing/picture/scene.ts'
import { timelineScenes } from '../../ui/views/timeline/scene.ts'
import { withDiagramNames } from '../lesson/diagram-names.ts'
import { mentionsId, withIds } from './transaction-names.ts'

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

test.each([
  ['nested-transactions', 'T50.1 flight', 'T1.1 flight', {}],
  ['nested-transactions', 'T50.*', 'T1.*', { figure: 'tree' }],
  ['nested-transactions', 'T5*', 'T1*', {}],
  ['sweep-after-crash', 'UPDATE T40', 'UPDATE T1', { isFilter: true }],
  ['sweep-after-crash', 'W: * T40', 'W: * T1', { isFilter: true }],
])(
  'in %s, a stored step with “%s” is drawn as one with “%s”',
  async (id, stored, current, { figure = 'sequence', isFilter = false }) => {
    const lesson = libraryDocument(id)
    const pictures = new TeacherPictures(lesson, lesson)
    const [byId, byName] = [stored, current].map((pattern) => ({
      from: { ms: 0 },
      at: { ms: 300 },
      figure,
      highlight: [pattern],
      show: isFilter ? { messages: [pattern] } : {},
    }))
    expect(await pictures.effects(byId)).toMatchObject({
      highlights: [stored],
      messages: isFilter ? [stored] : [],
    })
    const shapesOf = async (picture) =>
      (await pictures.draw(picture)).panels.map(({ sketch }) => sketch.shapes)
    expect(await shapesOf(byId)).toEqual(await shapesOf(byName))
  },
)

test('only whole names become ids, and a pattern with a name is not compared with ids', async () => {
  const [{ run }] = await slidesOf(libraryDocument('two-phase-commit'))
  expect(withIds(run.trace, 'T1.2 waits for T12 at HOST1')).toBe('T50.2 waits for T12 at HOST1')
  expect(['T1*', '*0', 'T5*'].filter((each) => mentionsId(run.trace, each))).toEqual(['T5*'])
})
