// @slow
import { expect, test } from 'vitest'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { streamFromDisk } from './document.ts'

const run = (parameters) => trial(streamFromDisk, { parameters }, 'nothing').summary.metrics

test('EDF protects streams from a bulk reader, and FIFO does not', () => {
  expect(run({ bulk: 'on' })).toMatchObject({ streamsAdmitted: 4, glitches: 0 })
  expect(run({ bulk: 'on', scheduler: 'fifo' }).streamsGlitched).toBe(4)
})

test('the elevator and contiguous placement shorten seeks', () => {
  const fifo = { bulk: 'on', scheduler: 'fifo' }
  const { seekMs } = run(fifo)
  expect(run({ ...fifo, scheduler: 'elevator' }).seekMs).toBeLessThan(seekMs)
  expect(run({ ...fifo, placement: 'contiguous' }).seekMs).toBeLessThan(seekMs)
})

test('one stream too many starves every viewer, unless it is refused', () => {
  const overload = { streamKbps: 3400, blocks: 8 }
  expect(run({ ...overload, admission: 'off' }).streamsGlitched).toBe(4)
  expect(run(overload)).toMatchObject({ streamsAdmitted: 2, glitches: 0 })
})

test('every parameter works at its extremes', () =>
  expect(failingExtremes(streamFromDisk)).toEqual([]))
