// @slow
/** What the page says of a cost or of a disk's time: its own source, and nobody else's. */
import { expect, test } from 'vitest'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import { trial } from '../../testing/runs/trial.ts'
import type { ScenarioDocument } from '../document/document.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const setupOf = (id: string, parameters: Readonly<Record<string, ParameterValue>> = {}) =>
  trial(libraryDocument(id) as ScenarioDocument, { parameters }, 'nothing').setup

test.each([
  ['coordinator-in-doubt', /^Camelot on the RT: .*\[MEM\] †$/],
  ['swap-the-name', /^Amoeba: .*\[(ABS|MEM✓)\] †$/],
])('%s: every cost has the source of its machine', (id, origin) => {
  const { costs } = setupOf(id)
  expect(costs.length).toBeGreaterThan(3)
  for (const { source, tag } of costs) expect(`${source} ${tag}`).toMatch(origin)
})

test('a part of the survey’s budget that is turned is the survey’s no more', () => {
  const tags = (parameters: Readonly<Record<string, ParameterValue>>) =>
    Object.fromEntries(
      setupOf('where-the-millisecond-goes', parameters).costs.map(({ stage, tag }) => [stage, tag]),
    )
  const usual = tags({})
  expect(new Set(Object.values(usual))).toEqual(new Set(['SEED †']))
  expect(tags({ protocolMicros: 4000 })).toEqual({
    ...usual,
    'protocol out': 'X',
    'protocol in': 'X',
    'packet of a move': 'X',
  })
  expect(tags({ schedulingMicros: 2500 })).toEqual({ ...usual, switch: 'X' })
  expect(tags({ hardwareMicros: 400 })).toEqual({ ...usual, 'interface, each end': 'X' })
})

test.each([
  ['two-phase-commit', '15 ms an access, set by the scenario'],
  ['price-of-consistency', '20 ms an access, set by the scenario'],
  ['parallel-make', '16 ms an access, set by the scenario'],
])('%s: its disks name no paper for a time that the scenario chose', (id, source) => {
  const disks = setupOf(id).hosts.flatMap((host) => host.disks ?? [])
  expect(disks.length).toBeGreaterThan(0)
  for (const disk of disks) expect(disk).toMatchObject({ source, tag: 'X' })
})
