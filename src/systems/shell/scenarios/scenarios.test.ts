// @slow
import { expect, test } from 'vitest'
import { scenarios } from '../../../scenario/registry/generated/scenarios.ts'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { failingExtremes } from '../../../testing/runs/extremes.ts'
import { records, trial } from '../../../testing/runs/trial.ts'
import { trialDoubled } from '../../../testing/runs/two-instances.ts'
import { oneMachineImage } from './one-machine-image/document.ts'
import { terminalAsServer } from './terminal-as-server/document.ts'

const summaryOf = (document, parameters) =>
  trial(document, { parameters }, 'nothing', { checks: true }).summary
const documents = scenarios.shell.map(({ document }) => document)
const REGIMES = ['distributed', 'network']

test.each(documents)('$id runs at both ends of every range', (document) => {
  const others = (key) => (key === 'copies' ? { fileServers: 3 } : {})
  const options = { numbersOnly: true, others, ends: ['quiescent', 'time'] }
  expect(failingExtremes(document, options)).toEqual([])
})

test.each(documents)('two instances of $id do not confuse the checks', (document) => {
  const interventions = (document.interventions ?? [])
    .filter(({ text }) => text)
    .slice(0, 2)
    .map(({ timeMs, action, target, text }) => ({
      time: (timeMs + 12_000) * 1e6,
      action,
      target: `X${target}`,
      text,
    }))
  expect(trialDoubled(document, { interventions }).summary.violations).toEqual([])
})

test('both regimes print the same bytes if nothing moves', () => {
  const [one, other] = REGIMES.map((regime) => {
    const { trace } = trial(oneMachineImage, { parameters: { regime, change: 'none' } })
    return records(trace, Kind.printEnded).map((i) => trace.b(i))
  })
  expect(new Set(one).size).toBe(4)
  expect(other).toEqual(one)
})

test.each([
  { change: 'move' },
  { change: 'rename' },
  { change: 'crash', fileServers: 3, copies: 3 },
])('only host names break after a $change', (change) => {
  expect(
    REGIMES.map(
      (regime) => summaryOf(oneMachineImage, { regime, ...change }).metrics.commandsFailed,
    ),
  ).toEqual([0, 4])
})

test('only @ * finds a faster compute server', () => {
  const gains = REGIMES.map(
    (regime) =>
      summaryOf(oneMachineImage, { regime, change: 'none' }).metrics.scriptMs -
      summaryOf(oneMachineImage, { regime, change: 'faster' }).metrics.scriptMs,
  )
  expect(gains.map((ms) => ms > 300)).toEqual([true, false])
})

test('a circuit takes four frames per key; a 2 KB bitmap takes five', () => {
  expect(
    ['circuit', 'bitmap'].map(
      (style) => summaryOf(terminalAsServer, { style }).metrics.framesPerLine,
    ),
  ).toEqual([160, 200])
})
