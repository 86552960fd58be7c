import { expect, test } from 'vitest'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { textsOfSlide } from '../../../../testing/library/stage-texts.ts'
import { failingExtremes } from '../../../../testing/runs/extremes.ts'
import { records, trial } from '../../../../testing/runs/trial.ts'
import { occamChannels } from './document.ts'

test.each([{ order: 'par' }, { order: 'one-reversed' }, { order: 'output-first', buffers: 'one' }])(
  'the torus squares a matrix with %o',
  (parameters) => {
    const { trace } = trial(occamChannels, {
      parameters: { ...parameters, shape: 'grid', side: 3 },
    })
    const results = [...records(trace, Kind.occamFinished)].sort(
      (x, y) => trace.entity(x) - trace.entity(y),
    )
    expect(results.map((i) => trace.a(i))).toEqual([30, 36, 42, 66, 81, 96, 102, 126, 150])
  },
)

test('a lost value is a link error, not a deadlock', () => {
  const { summary } = trial(occamChannels, {
    interventions: [{ time: 0, action: 'lose', target: '*/DATA.1' }],
  })
  expect(summary.metrics.processesDeadlocked).toBe(0)
  expect(summary.limits[0].limit).toBe('link-error')
})

test('every parameter works at its extremes, and only output-first blocks', () =>
  expect(failingExtremes(occamChannels)).toEqual([expect.stringMatching(/^order=output-first/)]))

test('the value for which T1’s input is ready is drawn on its way', async () => {
  const texts = (await textsOfSlide('occam-channels', 'input')).split(' | ')
  expect(texts).toEqual(expect.arrayContaining(['input from T4: ready', 'DATA', '1. DATA']))
})
