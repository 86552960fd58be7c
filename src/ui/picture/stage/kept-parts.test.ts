import { expect, test } from 'vitest'
import { libraryDocument } from '../../../registry/catalogue.ts'
import { parseFault } from '../../../search/mutants.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

test('a moving stage keeps its unchanged machines, and says the same as one that is drawn afresh', async () => {
  const interventions = ['0ms:type:W1:make', '900ms:crash:P2', '1500ms:reboot:P2'].map(parseFault)
  const model = await loadLessonModel(trial(libraryDocument('whole-system'), { interventions }))
  const stageAt = (ms, playback) => {
    const cursor = { time: ms * 1e6, ordinal: -1 }
    const step = { to: cursor, figures: ['topology'] }
    return sceneOf([{ model, cursor, playback }], step, { width: 1050, height: 330 })[0].sketch
  }
  const ofMachines = ({ shapes }) =>
    shapes.filter(({ layer }) => model.cards.some(({ id }) => id === layer))
  const factsOf = (sketch) => [
    ofMachines(sketch).map(({ text, fill }) => text ?? fill),
    sketch.shapes.filter(({ d, fill }) => d && fill === 'group-tint'),
    sketch.targets.filter(({ type }) => type === 'machine'),
  ]
  for (let ms = 0; ms < 4000; ms += 37)
    expect(factsOf(stageAt(ms, 'paced')), `${ms} ms`).toEqual(factsOf(stageAt(ms, 'paused')))
  expect(ofMachines(stageAt(700, 'paced'))[0]).toBe(ofMachines(stageAt(701, 'paced'))[0])
})
