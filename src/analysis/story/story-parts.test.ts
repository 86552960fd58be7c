// @slow
// Steps, causes, statuses and fault menus, on real runs of the library.

import { describe, expect, test } from 'vitest'
import { ownInterventions } from '../../scenario/document/binding/placed-faults.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { mainSteps } from '../../scenario/document/story/pictures.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { findRecord, identityMatcher } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { causeChain } from '../../testing/runs/causes.ts'
import { records, type Trial, trial } from '../../testing/runs/trial.ts'
import { faultMenu } from '../faults/fault-menu.ts'
import { inspect } from '../inspector/inspect.ts'
import { askableRecord } from '../inspector/why.ts'
import { invariantsAt } from '../invariants.ts'
import { figureRows, metricRows } from '../metrics-view.ts'
import { recordText } from '../wording/describe-record.ts'
import { StepSearch, stepCursors, storyStepAt } from './story-steps.ts'

function runOf(
  id: string,
  change: Partial<RunInputs> = {},
): Trial & { readonly document: ScenarioDocument } {
  const document = libraryDocument(id)
  if (!document) throw new Error(`There is no ${id}.`)
  return { document, ...trial(document, change) }
}

const exchange = runOf('message-exchange')
const lost = runOf('lost-reply')

describe('beats', () => {
  test.each([exchange, lost])('of $document.id all occur at the defaults, in order', (run) => {
    const cursors = stepCursors(run.trace, mainSteps(run.document, {}))
    expect(cursors).not.toContain(null)
    const times = cursors.map((cursor) => cursor?.time ?? -1)
    expect(times).toEqual([...times].sort((one, two) => one - two))
    cursors.forEach((cursor, i) => {
      if (cursor) expect(storyStepAt(cursors, cursor)).toBeGreaterThanOrEqual(i)
    })
  })

  test('are found a few records at a time as they are all at once', () => {
    const { trace, document } = exchange
    const whole = stepCursors(trace, document.story)
    const search = new StepSearch(trace, document.story)
    let times = 0
    while (search.look(1)) times++
    expect(search.cursors).toEqual(whole)
    expect(times).toBeGreaterThan(10)
  })
})

describe('predicates', () => {
  test('find by kind, identity, named value and number', () => {
    const { trace } = exchange
    const first = findRecord(trace, { kind: 'sendOpen' })
    const last = findRecord(trace, { kind: 'sendOpen', nth: -1 })
    expect(trace.nameOf(trace.entity(first))).toBe('A.client/send1')
    expect(last).toBeGreaterThan(first)
    expect(findRecord(trace, { kind: 'received', where: { a: 'S.server' } })).not.toBe(NONE)
    expect(findRecord(trace, { kind: 'received', where: { a: 'A.*' } })).toBe(NONE)
    const blocked = { kind: 'change:sendSeen', entity: 'A.*', where: { b: 'reply-blocked' } }
    expect(trace.kind(findRecord(trace, blocked))).toBe(CHANGE + Field.sendSeen)
    expect(findRecord(trace, { kind: 'no such kind' })).toBe(NONE)
  })
  test('find what comes later than another record', () => {
    const { trace } = exchange
    const closed = { kind: 'sendClose', entity: 'A.client/send1' }
    const next = findRecord(trace, { kind: 'sendOpen', after: closed })
    expect(trace.nameOf(trace.entity(next))).toBe('A.client/send2')
    expect(findRecord(trace, { kind: 'sendOpen', nth: -1, after: closed })).toBeGreaterThan(next)
    expect(findRecord(trace, { ...closed, after: closed })).toBe(NONE)
    expect(findRecord(trace, { kind: 'sendOpen', after: { kind: 'crash' } })).toBe(NONE)
  })

  test.each([
    ['A.*', 'A.client', true],
    ['*/send1/*', 'A.client/send1/SEND.1', true],
    ['A*A', 'A', false],
    ['A', 'AB', false],
  ])('%s against %s', (pattern, name, matches) => {
    expect(identityMatcher(pattern)(name)).toBe(matches)
  })
})

describe('why', () => {
  test('a lost frame is told by the fault that was placed', () => {
    const { trace, setup, document } = lost
    const record = findRecord(trace, { kind: 'lost' })
    const chain = causeChain(trace, record)
    const interventions = ownInterventions(document)
    const run = { trace, setup, interventions, given: interventions.length }
    const told = chain.map((each) => recordText(run, each))
    expect(told[0]).toBe('REPLY 1 to A’s client is lost at A: an injected fault dropped it.')
    expect(told.at(-1)).toMatch(/^The scenario drops REPLY/)
  })

  test('a late reply is told by the one that was lost, and that by the fault that was placed', () => {
    const { trace } = lost
    const closed = findRecord(trace, { kind: 'sendClose', entity: 'A.client/send1' })
    const chain = causeChain(trace, closed)
    expect(chain.slice(-3)).toEqual([
      findRecord(trace, { kind: 'timerEnd', where: { a: 1 } }),
      findRecord(trace, { kind: 'lost' }),
      findRecord(trace, { kind: 'intervention' }),
    ])
  })

  test('a Send that failed with its machine is told back to who cut the power', () => {
    const interventions = [{ time: 800_000, action: 'crash', target: 'A' }]
    const { trace, setup } = runOf('message-exchange', { interventions })
    const failed = findRecord(trace, { kind: 'sendClose', entity: 'A.client/send1' })
    const run = { trace, setup, interventions, given: 0 }
    const told = causeChain(trace, failed).map((record) => recordText(run, record))
    expect(told[0]).toMatch(/^A’s client is lost in the crash while it waits/)
    expect(told.at(-1)).toBe('You crash A.')
  })

  test('of a machine one asks about the last thing that tells something', () => {
    const { trace } = exchange
    const record = askableRecord(trace, trace.find('S'), trace.length)
    expect(recordText(exchange, record)).not.toMatch(/processor|idle/)
  })
})

describe('lamps', () => {
  test('are dark, then kept, and say nothing of what is to come', () => {
    const early = invariantsAt(lost, 0)
    for (const { kind, state } of early)
      expect(state).toBe(kind === 'liveness' ? 'pending' : 'not tested yet')
    const late = invariantsAt(lost, lost.trace.length)
    expect(late.find(({ id }) => id === 'executed-at-most-once')?.state).toBe('holds')
  })

  test('break on the broken side of the pair, with a sentence', () => {
    const broken = runOf('lost-reply', { parameters: { duplicateTable: 'off' } })
    const lamp = invariantsAt(broken, broken.trace.length).find(({ state }) => state === 'violated')
    expect(lamp?.id).toBe('executed-at-most-once')
    expect(lamp?.sentence).toMatch(/./)
  })
})

describe('what if', () => {
  const place = (time: number) => ({
    trace: lost.trace,
    setup: lost.setup,
    prefix: lost.trace.prefix({ time, ordinal: -1 }),
    time,
  })
  test('a frame can be lost until it is over', () => {
    const frame = 'A.client/send1/SEND.1'
    const early = faultMenu(place(0), frame)
    expect(early?.choices.map(({ vain }) => vain)).toEqual(Array(5).fill(null))
    const delay = early?.choices.find(({ amount }) => amount !== undefined)
    expect(delay?.intervention.amount).toBe(
      (delay?.amount?.usual ?? 0) * (delay?.amount?.counts ?? 0),
    )
    const late = faultMenu(place(lost.trace.simulatedNs), frame)
    expect(late?.choices.every(({ vain }) => vain !== null)).toBe(true)
  })
  test('a frame that the scenario itself loses is not there to be lost again', () => {
    const menu = faultMenu(place(0), 'A.client/send1/REPLY.1')
    expect(menu?.choices.map(({ vain }) => vain)).toEqual(
      Array(5).fill('it is already lost in this run'),
    )
  })
  test('a running machine can be restarted: that ends what it was about', () => {
    const restart = faultMenu(place(1e6), 'S')?.choices.find(({ label }) => label === 'Restart it')
    expect(restart?.vain).toBeNull()
    const what = restart?.intervention
    const { summary } = trial(lost.document, { interventions: what ? [what] : [] })
    expect(summary.fingerprint).not.toBe(lost.summary.fingerprint)
  })
  test('in the menu of a process its machine is called by its name', () => {
    const labels = (name: string) => faultMenu(place(1e6), name)?.choices.map(({ label }) => label)
    expect(labels('S')).toEqual(
      expect.arrayContaining(['Crash it', 'Restart it', 'Slow it down', 'Pause it']),
    )
    expect(labels('S.server')).toEqual([
      'Kill this process',
      'Crash S',
      'Restart S',
      'Slow S down',
      'Pause S',
      'Isolate S',
    ])
  })
  test('what cannot be acted on has no menu', () => {
    expect(faultMenu(place(0), 'nobody')).toBe(null)
  })
})

test('a figure of another run names the parameters by their labels', () => {
  const { figures = [], metrics, switches: parameters } = exchange.document
  const turned = Object.fromEntries(parameters.map(({ key, default: usual }) => [key, usual]))
  const rows = figureRows(figures, null, turned, metrics, parameters)
  expect(rows.map((row) => row.when)).toContain('processor clock 8 MHz')
})

test('a metric that every run has is called by a name, not by its letters', () => {
  const own = exchange.document.metrics.map(({ name }) => name)
  const labels = metricRows(exchange.summary.metrics, []).filter(({ name }) => !own.includes(name))
  expect(labels.length).toBeGreaterThan(5)
  for (const { label } of labels)
    expect(label).not.toMatch(/^(Cpu|Processor) busy$|On wire|Invariants? (broken|violated)/i)
})

describe('the inspector', () => {
  test('reads a frame’s bytes', () => {
    const { trace, setup } = exchange
    const at = { trace, setup, prefix: trace.length, time: trace.simulatedNs }
    const shown = inspect(at, 'A.client/send1/SEND.1')
    expect(shown?.title).toBe('SEND 1 from A’s client')
    expect(shown?.strip?.fields.find(({ name }) => name === 'kind')?.value).toBe('SEND')
    const sum = shown?.strip?.parts.reduce((bytes, part) => bytes + part.bytes, 0)
    expect(sum).toBe(shown?.strip?.bytes)
  })
  test('says of a reply what it says', () => {
    const { trace, setup } = exchange
    const at = { trace, setup, prefix: trace.length, time: trace.simulatedNs }
    const strip = inspect(at, 'A.client/send1/REPLY.1')?.strip
    expect(strip?.fields.find(({ name }) => name === 'code')?.value).toBe('ok')
  })
  test('groups the digits of what was sent as those of the whole', () => {
    const { trace, setup } = runOf('page-read')
    const at = { trace, setup, prefix: trace.length, time: trace.simulatedNs }
    const [long] = records(trace, Kind.transmitOpen).filter((i) => trace.a(i) >= 1000)
    const frame = trace.nameOf(trace.parentOf(trace.entity(long as number)))
    const sent = inspect(at, frame)?.facts.find(({ term }) => term === 'transmitted')
    expect(sent?.value).toMatch(/^(\d,\d{3}) of \1 bits$/)
  })
  test('counts the copies of a reply', () => {
    const { trace, setup } = lost
    const open = findRecord(trace, { kind: 'transmitOpen', entity: 'A.client/send1/REPLY.2/try1' })
    const at = { trace, setup, prefix: open + 1, time: trace.time(open) }
    expect(inspect(at, 'A.client/send1/REPLY.2')?.title).toMatch(/, copy 2$/)
  })
  test('has a view of every entity at every tenth record', () => {
    const { trace, setup } = lost
    for (let prefix = 0; prefix <= trace.length; prefix += 10)
      for (let entity = 0; entity < trace.entityCount; entity++) {
        const name = trace.nameOf(entity)
        if (name === '') continue
        const time = prefix === 0 ? 0 : trace.time(prefix - 1)
        const shown = inspect({ trace, setup, prefix, time }, name)
        expect(`${shown?.title} ${JSON.stringify(shown?.facts)}`).not.toMatch(/undefined|NaN/)
      }
  })
})
