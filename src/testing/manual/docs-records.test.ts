import { expect, test } from 'vitest'
import { read } from '../../../scripts/lib/pages.mjs'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import type { RecordPredicate } from '../../simulation/trace/predicate.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { exchange, trial } from '../runs/trial.ts'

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
