// @slow
// An action does not move or resize the machines, so a second click in the same place hits the same machine.
import { expect, test } from 'vitest'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { explain } from '../../../explanation/explain.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { withFaults } from '../../../testing/experiment-sweep/plans.ts'
import { explainedOnce, explainedRun } from '../../../testing/experiments/experiments.ts'
import { movesIn, SIZES } from '../../../testing/library/machine-moves.ts'
import { inputsOf } from '../../../testing/library/slides.ts'
import { sandboxStep } from '../../store/pictures/sandbox-focus.ts'
import { sceneOf } from './scene.ts'
import { overlap, Sketch } from './sketch.ts'
import { drawHistoryButton, startingPicture } from './stage/seating.ts'

test('no command or fault moves a machine of the typed session', { timeout: 120_000 }, async () => {
  const typed = (ms, target, text) => ({ time: ms * 1e6, action: 'type', target, text })
  const actions = [
    typed(100, 'W1', 'ls'),
    typed(400, 'W2', 'begin; echo two >> note'),
    { time: 700e6, action: 'crash', target: 'P2' },
    typed(900, 'W1', 'make'),
  ]
  const frames = []
  for (const [i, { time, text }] of actions.entries()) {
    const interventions = actions.slice(0, i + 1)
    const { model } = await explainedOnce(libraryDocument('whole-system'), { interventions })
    const cursor = { time: time + 200e6, ordinal: -1 }
    const step = { to: cursor, figures: [model.sections.at(-1).figure] }
    frames.push({ name: `${text ?? 'a crash'} ${step.figures}`, run: { model, cursor, step } })
  }
  expect(movesIn(frames, [...SIZES, { width: 1006, height: 480 }])).toEqual([])
})

test.each([{ action: 'call', text: 'leave' }, { action: 'crash' }])(
  'a $action at the first instant does not resize the ring of a Sandbox',
  async (action) => {
    const document = libraryDocument('consistent-hashing')
    const parameters = { ...document.byHand.values, byHand: 'on' }
    const cursor = { time: 1, ordinal: -1 }
    const frames = []
    for (const interventions of [[], [{ time: 0, target: 'N14', ...action }]]) {
      const run = await explainedRun(document, { parameters, interventions })
      const step = sandboxStep(document, run, cursor)
      frames.push({ name: JSON.stringify(interventions), run: { model: run.model, cursor, step } })
    }
    expect(movesIn(frames)).toEqual([])
  },
)

test('where the stage has the whole picture, a button opens the history of an experiment', async () => {
  const document = libraryDocument('paxos')
  const [page] = document.story
  const baseline = await explainedRun(document, inputsOf(document, page.run))
  const [to] = stepCursors(baseline.model.trace, [page])
  const picture = startingPicture(document, page, baseline.model, to)
  const crash = { time: to.time, action: 'crash', target: 'A2' }
  const run = await explainedOnce(document, withFaults(baseline, [crash]))
  const step = explain({ document, run, baseline, picture }).steps.at(-1).picture
  const sceneWith = (opened) => {
    const show = { ...step.show, history: { ...step.show.history, opened } }
    const panels = sceneOf([{ model: run.model, cursor: step.to }], { ...step, show }, SIZES[0])
    const button = panels[0].sketch.targets.find(({ type }) => type === 'fold')
    const covered = panels[0].sketch.shapes.filter(
      ({ text, box }) => text && overlap(box, button.box),
    )
    expect(covered.map(({ text }) => text)).toEqual([button.label])
    return { names: panels.map(({ name }) => name), button }
  }
  const folded = sceneWith([])
  expect(folded).toMatchObject({ names: ['Machines'], button: { label: 'Show history' } })
  expect(sceneWith([folded.button.entity])).toMatchObject({
    names: ['Machines', 'Sequence diagram'],
    button: { label: 'Hide history' },
  })
})

test('the button for the history leaves the information sign free, even on a crowded stage', () => {
  const sketch = new Sketch(550, 590)
  const sign = { x: 520, y: 574, width: 24, height: 12 }
  sketch.targets.push({ type: 'more', box: sign })
  const slots = [
    { extent: { x: 0, y: 0, width: 550, height: 530 } },
    { extent: { x: 0, y: 530, width: 420, height: 60 } },
  ]
  drawHistoryButton({ sketch, scale: 1 }, {}, slots)
  expect(overlap(sketch.targets.at(-1).box, sign)).toBe(false)
})
