// @slow
import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../../scenario/registry/catalogue.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { loadLessonModel } from '../load-model.ts'
import { sceneOf } from '../scene.ts'

test('a moving stage keeps its unchanged machines, and says the same as one that is drawn afresh', async () => {
  const interventions = ['0ms:type:W1:make', '900ms:crash:P2', '1500ms:reboot:P2'].map(parseFault)
  const model = await loadLessonModel(trial(libraryDocument('whole-system'), { interventions }))
  const stageAt = (ms, playback, shown = model) => {
    const cursor = { time: ms * 1e6, ordinal: -1 }
    const step = { to: cursor, figures: ['topology'] }
    return sceneOf([{ model: shown, cursor, playback }], step, { width: 1050, height: 330 })[0]
      .sketch
  }
  const ofMachines = ({ shapes }) =>
    shapes.filter(({ layer }) => model.cards.some(({ id }) => id === layer))
  const factsOf = (sketch) => [
    ofMachines(sketch).map(({ text, fill }) => text ?? fill),
    sketch.shapes.filter(({ d, fill }) => d && fill === 'group-tint'),
    sketch.targets.filter(({ type }) => type === 'machine'),
  ]
  const times = Array.from({ length: 108 }, (_, i) => 37 * i)
  const kept = times.map((ms) => factsOf(stageAt(ms, 'paced')))
  for (const [i, ms] of times.entries())
    expect(kept[i], `${ms} ms`).toEqual(factsOf(stageAt(ms, 'paused', { ...model })))
  expect(ofMachines(stageAt(700, 'paced'))[0]).toBe(ofMachines(stageAt(701, 'paced'))[0])
})

test.each(['two-phase-commit', 'stream-from-disk'])(
  'in %s, a stage with kept machines equals one that is drawn afresh, also with highlights',
  async (id) => {
    const model = await loadLessonModel(trial(libraryDocument(id)))
    const stageAt = (time, highlight, shown = model) => {
      const cursor = { time, ordinal: -1 }
      const step = { to: cursor, figures: ['topology'], highlight }
      const [{ sketch }] = sceneOf([{ model: shown, cursor }], step, { width: 1050, height: 330 })
      return [sketch.shapes, sketch.targets, sketch.highlights]
    }
    const times = model.events.slice(0, 30).map((record) => model.trace.time(record))
    const states = model.cards.flatMap(({ statuses }) => statuses.map(({ text }) => text))
    const frames = times
      .flatMap((each) => [each, each + 200_000])
      .map((time, i) => [time, i % 10 < 5 ? states : []])
    // A copy of the model has kept nothing.
    const kept = frames.map(([time, highlight]) => stageAt(time, highlight))
    for (const [i, [time, highlight]] of frames.entries())
      expect(kept[i], `${time} ns`).toEqual(stageAt(time, highlight, { ...model }))
    expect(kept.flatMap(([, , highlights]) => highlights)).not.toEqual([])
    const nameOf = ([shapes]) => shapes.find(({ layer }) => layer === model.cards[0].id)
    expect(nameOf(stageAt(2, []))).toBeDefined()
    expect(nameOf(stageAt(2, []))).toBe(nameOf(stageAt(1, [])))
  },
)
