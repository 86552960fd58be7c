import { expect, test } from 'vitest'
import { trial } from '../../testing/runs/trial.ts'
import { TEMPLATES } from '../registry/templates.ts'
import { bindDocument } from './binding/bind.ts'
import type { ScenarioDocument } from './document.ts'
import { FORMAT } from './format.ts'
import { loadDocument } from './loading/load.ts'

function loaded(input: unknown): ScenarioDocument {
  const load = loadDocument(input, { hosts: 64 })
  if (!load.ok) throw new Error(load.sentence)
  return load.document
}

test('hosts and processes are enough, and loading again changes nothing', () => {
  const document = loaded({
    $schema: 'scenario.schema.json',
    hosts: [{ name: 'A' }],
    processes: [],
  })
  expect(document).toMatchObject({
    format: FORMAT,
    network: { preset: 'eth10', metres: 500 },
    hosts: [{ role: 'workstation', processor: 'sun10' }],
    until: { quiescent: true, atMostMs: 60_000 },
    story: [],
  })
  expect(loaded(document)).toEqual(document)
})

test('machines without a position are spread over the cable', () => {
  const hosts = [{ name: 'A' }, { name: 'B', metre: 7 }, { name: 'C', count: 3 }]
  const bind = bindDocument(loaded({ network: { metres: 80 }, hosts, processes: [] }))
  expect(bind.ok && bind.bound.hosts.map(({ metre }) => metre)).toEqual([10, 7, 30, 50, 70])
})

test('the two-machine template has at most 20 lines and runs', () => {
  const { text } = TEMPLATES[0]!
  expect(text.split('\n').length).toBeLessThanOrEqual(20)
  expect(trial(loaded(text)).summary).toMatchObject({ violations: [], endReason: 'quiescent' })
})
