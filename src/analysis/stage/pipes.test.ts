import { expect, test } from 'vitest'
import { defaultInputs } from '../../runner/run.ts'
import { pipeline } from '../../systems/pipeline/scenarios/pipeline/document.ts'
import { type Trial, trial } from '../../testing/trial.ts'
import { stageAt } from './stage-at.ts'

const alone = { ...pipeline, predictions: [] }
const run = (parameters = {}): Trial =>
  trial(alone, { parameters: { ...defaultInputs(alone).parameters, records: 20, ...parameters } })

/** What the stage shows in a pipe; undefined where it is not there. */
function inPipe(its: Trial, name: string, ms: number) {
  const time = ms * 1_000_000
  const model = stageAt(its, its.trace.prefix({ time, ordinal: -1 }), time)
  return model.hosts.flatMap(({ processes }) => processes).find((each) => each.name === name)?.pipe
}

test('a buffer before a slow stage fills up, and the one after it stays empty', () => {
  const its = run()
  expect(inPipe(its, 'to-format', 120)).toEqual({ used: 4, total: 4 })
  expect(inPipe(its, 'to-check', 120)).toEqual({ used: 0, total: 4 })
  expect(inPipe(its, 'format', 120)).toBeNull()
})

test('it has its room from the beginning, before anything is in it', () => {
  expect(inPipe(run(), 'to-print', 1)).toEqual({ used: 0, total: 4 })
  expect(inPipe(run({ bufferRecords: 12 }), 'to-print', 1)).toEqual({ used: 0, total: 12 })
})

test('scrubbing back shows what was in it then', () => {
  const its = run()
  const late = inPipe(its, 'to-format', 500)
  expect(inPipe(its, 'to-format', 20)).not.toEqual(late)
  expect(inPipe(its, 'to-format', 500)).toEqual(late)
})

test('a machine that has lost its power has lost what was in its buffers', () => {
  const its = run({ happens: 'print-goes', records: 100, printMs: 100 })
  expect(inPipe(its, 'to-print', 1499)?.used).toBeGreaterThan(0)
  expect(inPipe(its, 'to-print', 1501)).toEqual({ used: 0, total: 4 })
})
