import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'
import { overlap } from '../sketch.ts'

const ACTIONS = [
  '300ms:call:B:add',
  '400ms:call:C:start',
  '500ms:call:B:exit b1',
  '600ms:call:B:suspend b2',
  '700ms:crash:A',
  '800ms:isolate:C',
  '800ms:call:C:join c1',
  '3s:heal:cable',
]

async function stageAt(ms: number, actions = ACTIONS) {
  const document = libraryDocument('nobody-holds-the-list')
  const parameters = { ...document.byHand.values, byHand: 'on' }
  const model = await loadLessonModel(
    trial(document, { parameters, interventions: actions.map(parseFault) }),
  )
  const cursor = { time: ms * 1e6, ordinal: -1 }
  const step = { to: cursor, figures: ['topology'] }
  const [{ sketch }] = sceneOf([{ model, cursor }], step, { width: 1006, height: 360 })
  const outlines = sketch.shapes.filter(
    ({ fill, box }) => fill === 'group-tint' && box?.width > 100,
  )
  const [outline] = outlines
  const processes = sketch.targets.filter(({ type }) => type === 'chip')
  return {
    outlines: outlines.map(({ box }) => box),
    processes: Object.fromEntries(processes.map(({ label, box }) => [label, box])),
    inside: processes.filter(({ box }) => overlap(box, outline.box)).map(({ label }) => label),
    texts: sketch.shapes.flatMap(({ text }) => text ?? []),
  }
}

test('the outline of a group holds exactly its members', async () => {
  const early = await stageAt(450)
  expect(Object.keys(early.processes)).toEqual(['a1', 'b1', 'b2', 'c1', 'd1'])
  expect(early.inside).toEqual(['a1', 'b1', 'b2'])
  expect((await stageAt(750)).inside).toEqual(['b2'])
})

test('a process keeps its place when its neighbour exits, and shows its suspension', async () => {
  const [before, after] = [await stageAt(450), await stageAt(650)]
  expect(after.processes.b2).toEqual(before.processes.b2)
  expect(before.texts).not.toContain('suspended')
  expect(after.texts).toContain('suspended')
})

test('two groups with one identifier have their own outlines until the partition heals', async () => {
  expect((await stageAt(2900)).inside).toEqual(['b2'])
  expect((await stageAt(3100)).inside).toEqual(['b2', 'c1'])
})

test('an outline stays off a machine that has no member', async () => {
  const actions = ['300ms:call:C:add', '400ms:call:B:exit b1']
  const [before, after] = [await stageAt(390, actions), await stageAt(450, actions)]
  const covers = ({ outlines }, name) =>
    outlines.some((box) => overlap(box, before.processes[name]))
  expect(['a1', 'b1', 'c1'].map((name) => covers(before, name))).toEqual([true, true, true])
  expect(['a1', 'b1', 'c1'].map((name) => covers(after, name))).toEqual([true, false, true])
})
