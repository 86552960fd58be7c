import { expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { readExperiment } from '../../../../testing/experiments/experiment-text.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

test('a client that enters once more after a restart has been served', () => {
  const { summary } = trial(document, {
    seed: 22,
    parameters: { algorithm: 'central', entries: '1' },
    interventions: [parseFault('10.5ms:reboot:P3')],
  })
  expect([summary.metrics.entered, summary.violations]).toEqual([4, []])
})

test.each(['ricart-agrawala', 'central', 'ring'])('%s serves just what is asked', (algorithm) => {
  const interventions = ['P2', 'P2', 'P3'].map((name) => parseFault(`1ms:call:${name}:request`))
  const { summary, trace } = trial(document, {
    parameters: { algorithm, byHand: 'on' },
    interventions,
  })
  expect([summary.metrics.order, summary.violations]).toEqual(['P2, P3, P2', []])
  expect(trace.notes.work.operations.map(({ state }) => state)).toEqual(['done', 'done', 'done'])
})

const TOGETHER = ['P3', 'P2', 'P1'].map((name) => `0ms:call:${name}:request`)

test('by hand, requests of one instant state their order of entry, and what breaks the tie', async () => {
  const { title, rows, causes } = await readExperiment(document, TOGETHER, {
    parameters: { byHand: 'on' },
  })
  expect(title).toBe('P1 enters the critical section first')
  expect(rows.map((row) => row.split('→ ')[1])).toEqual([
    'enters, at 20 ms',
    'enters, at 12 ms',
    'enters, at 4 ms',
  ])
  expect(causes).toContain(
    'P1 defers its REPLY to P3, because stamp 1.1 comes before 1.3: the lower process number breaks the tie.',
  )
  expect(causes).toMatch(/P1 enters.*P1 replies to .*has left.*P2 enters.*P3 enters/s)
})

test('the starting clocks decide the order of entry', async () => {
  const { rows, causes } = await readExperiment(document, TOGETHER, {
    parameters: { byHand: 'on', start: '7,11,3' },
  })
  expect(rows.map((row) => row.split('→ ')[1])).toEqual([
    'enters, at 4 ms',
    'enters, at 20 ms',
    'enters, at 12 ms',
  ])
  expect(causes).toContain('P3 defers its REPLY to P1, because stamp 4.3 comes before 8.1.')
})
