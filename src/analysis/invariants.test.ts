// @slow
import { expect, test } from 'vitest'
import { listedInvariants } from '../explanation/listed-invariants.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { namedInputs } from '../scenario/document/story/pictures.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE } from '../simulation/trace/record.ts'
import type { ParameterValue } from '../simulation/trace/run-inputs.ts'
import { slidesOf } from '../testing/library/slides.ts'
import { records, type Trial, trial } from '../testing/runs/trial.ts'
import { compareInvariants, invariantsAt } from './invariants.ts'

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
  expect(states(begins, 'executed-at-most-once')).toEqual(['holds', 'not tested yet'])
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
  expect(new Set(statesAt(0))).toEqual(new Set(['not tested yet', 'pending']))
})

async function slide(lesson: string, name: string) {
  const document = libraryDocument(lesson) as ScenarioDocument
  const { picture, runs } = (await slidesOf(document)).find((each) => each.name === name)!
  const all = compareInvariants(
    runs.map(({ model, cursor }) => ({ ...model, prefix: model.trace.prefix(cursor) })),
  )
  return { document, picture, all }
}

test.each([
  ['optimistic-pages', 'problem', 'serializable-versions', 'violated'],
  ['four-notations', 'answer to if', 'buffer-bounds', 'violated'],
  ['stable-storage', 'answer to concurrent', 'old-or-new', 'violated'],
  ['half-done-work', 'problem', 'atomic-outcome', 'violated'],
  ['message-exchange', 'answer to crashed', 'requests-finish', 'met so far'],
  ['eventual-consistency', 'diverged', 'converged', 'pending'],
  ['eventual-consistency', 'partition', 'converged', 'met so far'],
  ['gateway-firewall', 'denied', 'published-only', 'not violated so far'],
])('%s, %s lists only %s, as %s', async (lesson, name, id, state) => {
  const { all, ...occasion } = await slide(lesson, name)
  const listed = listedInvariants(all, occasion)
  expect(listed.map((each) => [each.id, each.statuses[0]?.state])).toEqual([[id, state]])
})

test('a step also lists what the user’s change violates, but not what fails without it', async () => {
  const { all, ...occasion } = await slide('gateway-firewall', 'denied')
  const ids = (failedAnyway: string[]) =>
    listedInvariants(all, { ...occasion, failedAnyway }).map(({ id }) => id)
  expect(ids([])).toContain('no-broadcast-outside')
  expect(ids(['no-broadcast-outside'])).toEqual(['published-only'])
})

test('a violation that an audit finds shows from the crash that caused it', () => {
  const audited = trial(
    libraryDocument('half-done-work')!,
    namedInputs(
      libraryDocument('half-done-work')!,
      libraryDocument('half-done-work')!.story[0]!.run!,
    ),
  )
  const [crash = 0] = records(audited.trace, Kind.crash)
  const stateAt = (prefix: number) =>
    invariantsAt(audited, prefix).find(({ id }) => id === 'atomic-outcome')?.state
  expect([crash, crash + 1].map(stateAt)).toEqual(['not tested yet', 'violated'])
})

test('an added check has a status, although it leaves no record or entity', () => {
  const whole = run({})
  const [firstReply] = records(whole.trace, Kind.sendClose)
  const stateAt = (prefix: number) => states([{ ...whole, prefix }], 'own-packets')?.[0]
  expect([firstReply, firstReply + 2, whole.trace.length].map(stateAt)).toEqual([
    'not tested yet',
    'not violated so far',
    'holds',
  ])
  expect(whole.trace.find('own-packets')).toBe(NONE)
})
