import { expect, test } from 'vitest'
import { exchange, trial } from '../../../testing/runs/trial.ts'
import { keepLast } from './last-scene.ts'
import { loadLessonModel } from './load-model.ts'
import { sceneOf } from './scene.ts'

test('a scene is laid out again only when something in it changes', async () => {
  const [model, other] = await Promise.all([1, 2].map((n) => loadLessonModel(trial(exchange(n)))))
  const plot = { type: 'message', title: 'Plot', fields: [] }
  const layOut = keepLast(sceneOf)
  const draw = (change = {}, width = 900, zoom = 1) => {
    const cursor = { time: 1e6, ordinal: -1 }
    const run = { model, cursor, step: { to: cursor }, plots: new Map([['plot:a', plot]]) }
    return layOut([{ ...run, ...change }], undefined, { width, height: 600 }, { zoom, pan: 0 })
  }
  expect(draw()).toBe(draw())
  for (const changed of [
    [{ model: other }],
    [{ cursor: { time: 2e6, ordinal: -1 } }],
    [{ step: { to: { time: 1e6, ordinal: -1 }, highlight: ['A'] } }],
    [{ plots: new Map([['plot:a', { ...plot }]]) }],
    [{}, 800],
    [{}, 900, 2],
  ])
    expect(draw()).not.toBe(draw(...changed))
})
