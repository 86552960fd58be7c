import { expect, test } from 'vitest'
import { exchange } from '../../testing/runs/trial.ts'
import { WHOLE } from '../registry/simulation.ts'
import { defaultInputs } from './run.ts'
import { runInParts } from './run-in-parts.ts'

test('a run can be stopped after each chunk, before it has made the next', () => {
  const document = exchange(500)
  const inPart: number[] = []
  let part = 0
  const sink = { chunk: () => void inPart.push(part) }
  const parts = runInParts(WHOLE, document, defaultInputs(document), { level: 'everything' }, sink)
  while (!parts.next().done) part++
  // The last is short, and comes with the end.
  const full = inPart.slice(0, -1)
  expect(full.length).toBeGreaterThan(5)
  expect(new Set(full).size).toBe(full.length)
})
