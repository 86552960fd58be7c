import { expect, test } from 'vitest'
import { runVariant } from '../../../../testing/library/variant.ts'
import { figureOf } from '../../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../../testing/runs/trial.ts'
import { document } from './document.ts'

const N = 5
const metricsOf = (variant) => runVariant('leader-election', variant).metrics

test('the ring takes 3N − 1 messages if only the winner’s successor starts', () => {
  const metrics = metricsOf({ parameters: { algorithm: 'ring' }, seed: 1 })
  expect(metrics).toMatchObject({ winner: 'P5', cost: 3 * N - 1, messagesSent: 3 * N - 1 })
})

test('the bully algorithm takes N(N − 1) + N − 1 messages if the lowest process starts', () => {
  // An ELECTION and an OK for each pair, and a COORDINATOR for each loser.
  expect(metricsOf({ seed: 44 })).toMatchObject({ winner: 'P5', cost: N * (N - 1) + N - 1 })
})

test('one leader remains after a partition has healed', () => {
  const { metrics, violations } = runVariant('leader-election', {
    seed: 44,
    faults: ['60ms:isolate:P1,P2', '130ms:heal:cable'],
  })
  expect(violations.map(({ check }) => check)).toEqual(['unique'])
  expect(metrics).toMatchObject({ leaders: 1, winner: 'P5' })
})

test.each([
  [83, 'first-call', 'waiting, electing, electing', 'P2>P3 P2>P4 P2×P5 P3>P2 P4>P2'],
  [85, 'processes', 'waiting, waiting, electing', 'P3>P4 P3×P5 P4×P5 P4>P3'],
  [93, 'processes', 'follows P4, follows P4, leader', 'P4×P5 P4>P1 P4>P2 P4>P3'],
])('at %i ms, “%s” draws messages beside their effects', async (ms, name, roles, arrows) => {
  const { seed, interventions } = document.runs.find(({ id }) => id === 'bully')
  const run = trial(document, { seed, interventions }, 'everything', { untilNs: ms * 1e6 })
  const { nodes, edges } = (await figureOf(run, name))()
  expect(nodes.slice(1, 4).map(({ note }) => note)).toEqual(roles.split(', '))
  expect(edges.map(({ from, to, lost }) => from + (lost ? '×' : '>') + to).join(' ')).toBe(arrows)
})
