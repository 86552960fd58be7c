// @slow
import { describe, expect, test } from 'vitest'
import { recordText } from '../../../../analysis/wording/describe-record.ts'
import { enumerate, tryCrashPoints } from '../../../../many-runs/search/crash-points.ts'
import { defaultInputs } from '../../../../scenario/runner/run.ts'
import { CHANGE, Field } from '../../../../simulation/trace/fields.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { records, room, trial } from '../../../../testing/runs/trial.ts'
import { RecoveryFound } from '../../records.ts'
import { intentionsList } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, interventions: readonly Intervention[] = []) =>
  trial(intentionsList, { parameters, interventions })
const metrics = (...asked: Parameters<typeof run>) => run(...asked).summary.metrics
const broken = (...asked: Parameters<typeof run>) => [
  ...new Set(run(...asked).summary.violations.map(({ check }) => check)),
]
const at = (ms: number, action: string, target = 'F'): Intervention => ({
  time: ms * 1e6,
  action,
  target,
})

describe('with both disks wrecked', () => {
  const wrecked = (ms: number) => [at(ms, 'wreck', 'F/disk1'), at(ms, 'wreck', 'F/disk2')]
  test.each([600, 1350, 1420])('at %d ms, the server reports no commit', (ms) => {
    const { trace, summary } = run({ cutAfter: 0 }, wrecked(ms))
    expect(records(trace, Kind.flagSet)).toEqual([])
    expect(records(trace, Kind.reported)).toEqual([])
    expect(summary.metrics).toMatchObject({ recoveredState: 'unread', commitMs: null })
    expect(summary.violations).toEqual([])
  })
  test('recovery does not take unreadable pages for the opening balances', () => {
    const { trace } = run({}, wrecked(1620))
    expect(records(trace, Kind.recoveryClose)).toHaveLength(1)
  })
})

describe('a transaction', () => {
  test('that commits moves five dollars, once, and its list is thrown away', () => {
    const { summary, trace } = run({ cutAfter: 0 })
    expect(summary.metrics).toMatchObject({
      recoveredState: 'after',
      balanceErrorUnits: 0,
      replays: 0,
      listsDiscarded: 0,
    })
    expect(records(trace, Kind.carriedOut)).toHaveLength(2)
  })
  test('that aborts leaves no trace, also after a crash', () => {
    expect(metrics({ end: 'abort', cutAfter: 0 })).toMatchObject({ recoveredState: 'before' })
    const after = metrics({ end: 'abort', cutAfter: 10 })
    expect(after).toMatchObject({ recoveredState: 'before', listsDiscarded: 1, replays: 0 })
  })
  test('costs one stable write to commit', () => {
    expect(Number(metrics().commitMs)).toBeGreaterThan(100)
    expect(Number(metrics().commitMs)).toBeLessThan(105)
  })
})

describe('the flag decides', () => {
  const found = (cutAfter: number) => {
    const { trace } = run({ cutAfter })
    return trace.a(records(trace, Kind.recoveryClose).at(-1) as number)
  }
  test('recovery discards the list before it and redoes the list after it', () => {
    expect(metrics({ cutAfter: 0.5 })).toMatchObject({
      recoveredState: 'before',
      listsDiscarded: 1,
    })
    expect(found(0.5)).toBe(RecoveryFound.discarded)
    expect(metrics({ cutAfter: 4 })).toMatchObject({ recoveredState: 'after', replays: 1 })
    expect(found(4)).toBe(RecoveryFound.replayed)
    expect(found(18)).toBe(RecoveryFound.nothing)
  })
  test('once, or three times: the balance is the same', () => {
    const once = metrics({ cutAfter: 8 })
    const thrice = metrics({ cutAfter: 8, cutAgainAfter: 18 })
    expect([once.replays, thrice.replays]).toEqual([1, 2])
    expect([once.balanceErrorUnits, thrice.balanceErrorUnits]).toEqual([0, 0])
  })
})

describe('every crash point', () => {
  const states = (parameters: ParameterValues) => {
    const found = enumerate(intentionsList, { ...defaultInputs(intentionsList), parameters }, false)
    const outcomes = tryCrashPoints(intentionsList, found)
    return {
      states: [...new Set(outcomes.map(({ state }) => state))].sort(),
      broken: [...new Set(outcomes.flatMap(({ broken: checks }) => checks))].sort(),
    }
  }
  test('leaves the state before or after', () => {
    expect(states({})).toEqual({ states: ['after', 'before'], broken: [] })
  })
  test('can leave half a transfer if the flag is set first', () => {
    const { states: all, broken: checks } = states({ flag: 'before' })
    expect(all).toContain('half')
    expect(checks).toContain('atomic-outcome')
  })
}, 60_000)

describe('violations', () => {
  test('list-complete-at-flag, where the flag comes first', () => {
    expect(broken({ flag: 'before' })).toEqual(['list-complete-at-flag'])
  })
  test('reply-after-flag, where the reply comes first', () => {
    expect(broken({ reply: 'before' })).toEqual(['reply-after-flag'])
    expect(broken({ reply: 'before', cutAfter: 0.3 })).toContain('atomic-outcome')
  })
  test('replay-idempotent, where an entry adds', () => {
    expect(broken({ intentions: 'relative', cutAfter: 9.5 })).toContain('replay-idempotent')
    expect(broken({ cutAfter: 9.5 })).toEqual([])
  })
  test('none in the correct variant, for any two crashes', () => {
    for (let cutAfter = 0.25; cutAfter < 18; cutAfter += 1.37)
      for (const cutAgainAfter of [0, 3, 14.7, 17.3])
        expect([cutAfter, cutAgainAfter, broken({ cutAfter, cutAgainAfter })]).toEqual([
          cutAfter,
          cutAgainAfter,
          [],
        ])
  })
  test('none after a processor failure', () => {
    for (let ms = 1210; ms < 1800; ms += 37)
      expect(broken({ cutAfter: 0 }, [at(ms, 'halt'), at(ms + 60, 'reboot')])).toEqual([])
  })
})

describe('invalid requests', () => {
  /** The refusals as the inspector describes them. */
  let sentences: readonly string[] = []
  /** Runs a script against the server and returns its variables. */
  const asked = (operations: readonly unknown[]) => {
    const document = room({
      network: { preset: 'eth10' },
      hosts: [
        { name: 'A', metre: 10 },
        { name: 'F', metre: 60, disk: { preset: 'constant', accessMs: 1, count: 2 } },
      ],
      processes: [
        { name: 'server', host: 'F', program: 'transaction-server', restarts: true },
        { name: 'client', host: 'A', program: 'script', startMs: 100, args: { do: operations } },
      ],
      checks: ['atomic-outcome', 'replay-idempotent'],
    })
    const { trace, setup, summary } = trial(document)
    expect(summary.violations).toEqual([])
    sentences = records(trace, Kind.requestRefused).map((i) => recordText({ trace, setup }, i))
    const shown: Record<string, string> = {}
    for (let i = 0; i < trace.length; i++) {
      const entity = trace.entity(i)
      if (!trace.nameOf(entity).startsWith('A.client/')) continue
      if (trace.kind(i) === CHANGE + Field.text)
        shown[trace.localName(entity)] = trace.string(trace.b(i))
      if (trace.kind(i) === CHANGE + Field.value)
        shown[trace.localName(entity)] = String(trace.b(i))
    }
    return shown
  }
  const at1 = { at: 'server' }
  test('a commit of an unknown one, a write outside one, an account that is not there', () => {
    const shown = asked([
      { commit: { ...at1, transaction: 9 }, as: 'unknown' },
      { write: { ...at1, transaction: 9, label: 'A', by: 5 }, as: 'outside' },
      { begin: { ...at1, as: 't' } },
      { write: { ...at1, transaction: { variable: 't' }, label: 'Z', by: 5 }, as: 'nowhere' },
      { write: { ...at1, transaction: { variable: 't' }, label: 'A', by: -5 }, as: 'a' },
      { commit: { ...at1, transaction: { variable: 't' } }, as: 'first' },
      { commit: { ...at1, transaction: { variable: 't' } }, as: 'second' },
      { abort: { ...at1, transaction: { variable: 't' } }, as: 'late' },
    ])
    expect(shown).toMatchObject({
      unknown: 'refused',
      outside: 'refused',
      nowhere: 'refused',
      t: '1',
      a: '5',
      first: 'committed',
      second: 'committed',
      late: 'committed',
    })
    expect(sentences).toEqual([
      'F’s server refuses to commit T9: there is no such transaction, or none any more.',
      'F’s server refuses an operation of T9: there is no such transaction, or none any more.',
      'F’s server refuses an operation of T1: there is no account Z.',
    ])
  })
  test('a list that is full', () => {
    const write = { write: { ...at1, transaction: 1, label: 'A', by: 1 }, as: 'last' }
    const shown = asked([{ begin: { ...at1, as: 't' } }, { repeat: { times: 9, do: [write] } }])
    expect(shown.last).toBe('refused')
    expect(sentences.at(-1)).toMatch(/an operation of T1: its list is full/)
  })
})
