import { expect, test } from 'vitest'
import { read } from '../scripts/lib/pages.mjs'
import { findRecord } from './analysis/matching.ts'
import { HOST_LIMITS, loadDocument } from './document/loading/load.ts'
import { exchange, trial } from './testing/runs/trial.ts'
import type { RecordPredicate } from './trace/predicate.ts'
import { NONE } from './trace/record.ts'

test('each example of a record is one that a run has', () => {
  const [, section = ''] = read('docs/scenario-format.md').split('### Finding a record')
  const [, json = ''] = /```json\n([\s\S]*?)```/.exec(section) ?? []
  const examples: readonly RecordPredicate[] = JSON.parse(json)
  expect(examples.length).toBeGreaterThan(0)
  const step = { title: 'A beat', text: 'It begins.' }
  const story = examples.map((at, i) => ({ id: `beat-${i}`, at, ...step }))
  const document = { ...exchange(5), story }
  expect(loadDocument(document, { hosts: HOST_LIMITS.link })).toMatchObject({ ok: true })
  const crash = { time: 8_000_000, action: 'crash', target: 'S' } as const
  const { trace } = trial(document, { interventions: [crash] })
  expect(examples.filter((at) => findRecord(trace, at) === NONE)).toEqual([])
})
