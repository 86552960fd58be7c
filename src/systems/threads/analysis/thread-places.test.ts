import { expect, test } from 'vitest'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { document } from '../scenarios/four-notations/document.ts'

test.each([
  [
    '7ms:destroy:M.sum-consumer2',
    ['entry queue: C1', 'entry queue: Prod', 'holds the lock: C2 dead', 'buffer: item'],
  ],
  ['7ms:crash:M', []],
  ['7ms:reboot:M', []],
])('after %s, the monitor ends with %j', async (fault, places) => {
  const run = trial(document, { interventions: [parseFault(fault)] })
  const { rows } = (await figureOf(run, 'places'))()
  expect(
    rows.flatMap(({ label, cells }) =>
      cells.filter(Boolean).map(({ text }) => `${label}: ${text}`),
    ),
  ).toEqual(places)
})

test.each([
  ['algol68', ['holds mutex', 'buffer']],
  ['modula', ['holds the lock', 'buffer', 'nonEmpty queue', 'nonFull queue']],
])('in %s, only %j lie beyond the queue for the lock', async (notation, inside) => {
  const { rows, frame } = (
    await figureOf(trial(document, { parameters: { notation } }), 'places')
  )()
  expect(rows.slice(frame.from, frame.to + 1).map(({ label }) => label)).toEqual(inside)
  expect(rows[frame.from - 1].label).toMatch(/^(mutex|entry)/)
})
