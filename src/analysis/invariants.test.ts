import { expect, test } from 'vitest'
import type { ScenarioDocument } from '../document/document.ts'
import { libraryDocument } from '../registry/catalogue.ts'
import { type Trial, trial } from '../testing/trial.ts'
import type { ParameterValue } from '../trace/run-inputs.ts'
import { compareInvariants } from './invariants.ts'

const document = libraryDocument('lost-reply') as ScenarioDocument

const run = (parameters: Readonly<Record<string, ParameterValue>>): Trial =>
  trial(document, { parameters })

const states = (runs: Parameters<typeof compareInvariants>[0], id: string) =>
  compareInvariants(runs)
    .find((its) => its.id === id)
    ?.statuses.map((status) => status?.state ?? null)

test('each compared run has its own status at its own cursor', () => {
  const kept = run({ duplicateTable: 'kept' })
  const off = run({ duplicateTable: 'off' })
  const ends = [kept, off].map((its) => ({ ...its, prefix: its.trace.length }))
  expect(states(ends, 'executed-at-most-once')).toEqual(['holds', 'violated'])
  expect(states([...ends].reverse(), 'executed-at-most-once')).toEqual(['violated', 'holds'])
  const begins = [
    { ...kept, prefix: kept.trace.length },
    { ...off, prefix: 0 },
  ]
  expect(states(begins, 'executed-at-most-once')).toEqual(['holds', 'not yet exercised'])
  expect(states(ends.slice(1), 'executed-at-most-once')).toEqual(['violated'])
})

test('an invariant that only one run checks has no status in the other', () => {
  const one = run({})
  const [first, ...others] = one.setup.checks
  const whole = { ...one, prefix: one.trace.length }
  const fewer = { ...whole, setup: { ...one.setup, checks: others } }
  const id = first?.id ?? ''
  expect(states([whole, fewer], id)).toEqual([expect.any(String), null])
  expect(states([fewer, whole], id)).toEqual([null, expect.any(String)])
  expect(compareInvariants([fewer, whole])).toHaveLength(one.setup.checks.length)
})

test('an invariant that is never exercised is reported as such only at the end', () => {
  const whole = run({})
  const never = 'not exercised in this run'
  const statesAt = (prefix: number) =>
    compareInvariants([{ ...whole, prefix }]).map((its) => its.statuses[0]?.state)
  const end = statesAt(whole.trace.length)
  expect(end).toContain(never)
  expect(end).toContain('holds')
  expect(new Set(statesAt(0))).toEqual(new Set(['not yet exercised', 'pending']))
})
