// @slow
import { describe, expect, test } from 'vitest'
import { crashPointAt, enumerate } from '../../../../many-runs/search/crash-points.ts'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { defaultInputs } from '../../../../scenario/runner/run.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import type { Intervention, ParameterValue } from '../../../../simulation/trace/run-inputs.ts'
import { runVariant } from '../../../../testing/library/variant.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { DirectoryMode } from '../../records.ts'
import { swapTheName } from './document.ts'
import { entry } from './entry.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (
  parameters: ParameterValues = {},
  interventions: readonly Intervention[] = [],
  seed = 1,
) => trial(swapTheName, { parameters, interventions, seed })
const metrics = (parameters: ParameterValues, interventions: readonly Intervention[] = []) =>
  trial(swapTheName, { parameters, interventions }, 'summaries').summary.metrics
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
const at = (ms: number, action: string, target: string): Intervention => ({
  time: Math.round(ms * 1e6),
  action,
  target,
})
const times = ({ trace }: Trial, kind: number, who?: RegExp) =>
  records(trace, kind, who).map((i) => trace.time(i) / 1e6)

describe('editors of one version', () => {
  test.each([
    [2, 1],
    [3, 3],
    [4, 6],
  ])('%i with the comparison: %i refused, and nothing is lost', (editors, refused) => {
    expect(metrics({ editors })).toMatchObject({ swapsRefused: refused, lostUpdates: 0 })
  })
  test.each([2, 4])('%i without it: all but one are lost, and the check reports it', (editors) => {
    const its = run({ editors, comparison: 'off' })
    expect(its.summary.metrics).toMatchObject({ swapsRefused: 0, lostUpdates: editors - 1 })
    expect(broken(its)).toEqual(['no-lost-update'])
  })
})

test('the partner has it first, then the commit block, then the client, then the names’ blocks', () => {
  const its = run({ editors: 1 })
  const { trace } = its
  const kept = records(trace, Kind.intentionKept)
  const own = kept.filter((i) => trace.b(i) === 1).map((i) => trace.time(i) / 1e6)
  const partners = kept.filter((i) => trace.b(i) === 0).map((i) => trace.time(i) / 1e6)
  const told = times(its, Kind.saveEnded)
  const rolled = times(its, Kind.rolledForward, /D1/)
  for (const n of [0, 1]) {
    expect(partners[n]).toBeLessThan(own[n] as number)
    expect(own[n]).toBeLessThan(told[n] as number)
    expect(told[n]).toBeLessThan(rolled[n] as number)
  }
})

describe('after the commit point', () => {
  const CRASH = 4160
  const once = [at(CRASH, 'crash', 'D1'), at(CRASH + 500, 'reboot', 'D1')]
  test.each([1, 2])('of %i servers the name denotes the new version', (servers) => {
    expect(metrics({ editors: 1, servers }, once).recoveredState).toBe('new')
  })
  test('to be cut off in the middle of carrying it out, twice, changes nothing', () => {
    for (let later = 30; later < 200; later += 24) {
      const twice = [at(CRASH + 500 + later, 'crash', 'D1'), at(CRASH + 900, 'reboot', 'D1')]
      const its = run({ editors: 1, servers: 1 }, [...once, ...twice])
      expect([later, its.summary.metrics.recoveredState]).toEqual([later, 'new'])
      expect(broken(its)).toEqual([])
    }
  })
})

test('every cut of one server leads to old or to new, and breaks nothing', () => {
  const inputs = { ...defaultInputs(swapTheName), parameters: { editors: 1, servers: 1 } }
  const found = enumerate(swapTheName, inputs, false)
  // Those between the second save's request and the end of it; all others are the page's.
  const outcomes = (found.rows[0]?.instants ?? []).flatMap(({ time }, index) =>
    time > 4.1e9 && time < 4.2e9 ? [crashPointAt(swapTheName, found, index)] : [],
  )
  expect(outcomes.length).toBeGreaterThan(20)
  expect([...new Set(outcomes.map(({ state }) => state))].sort()).toEqual(['new', 'old'])
  expect(outcomes.flatMap((each) => each.broken)).toEqual([])
})

describe('a partner that is gone', () => {
  test('times out, and the swap commits', () => {
    for (const partnerTimeoutSeconds of [5, 30]) {
      const its = metrics({ partner: 'dies', partnerTimeoutSeconds })
      expect(Math.abs(Number(its.oneCopySeconds) - partnerTimeoutSeconds)).toBeLessThan(2)
      expect(its).toMatchObject({ lostUpdates: 0, swapsRefused: 1 })
    }
  })
  test('catches up before it serves, when it is back', () => {
    const its = run({ partner: 'dies', partnerTimeoutSeconds: 5 }, [at(15_000, 'reboot', 'D2')])
    expect(broken(its)).toEqual([])
    const { trace } = its
    const modes = records(trace, Kind.directoryMode, /D2.names#2/).map((i) => trace.a(i))
    expect(modes).toEqual([DirectoryMode.waits, DirectoryMode.twoCopies])
    const linked = records(trace, Kind.nameLinked, /D2.names#2/).map((i) => trace.b(i))
    const newest = records(trace, Kind.nameLinked, /D1.names/).map((i) => trace.b(i))
    expect(linked.at(-1)).toBe(newest.at(-1))
  })
  test('is waited for by a server that starts and cannot know what it has missed', () => {
    const both = [at(5000, 'crash', 'D2'), at(5500, 'crash', 'D1'), at(6000, 'reboot', 'D1')]
    const its = run({ editors: 1, partnerTimeoutSeconds: 5 }, both)
    expect(its.summary.metrics.recoveredState).toBe('waits')
    const notes = records(its.trace, Kind.note).map((i) => its.trace.string(its.trace.b(i)))
    expect(notes).toContain('The name is unbound: waits for its partner')
  })
})

test('a partition forks the name, and one of the edits is lost: the limit', () => {
  const its = run({ partner: 'cut-off', partnerTimeoutSeconds: 5 })
  expect(its.summary.metrics).toMatchObject({ namesForked: 1, lostUpdates: 1 })
  expect(its.summary.limits).toMatchObject([{ check: 'no-lost-update', limit: 'split-brain' }])
})

test.each(['D1', 'D2'])(
  'a swap that the isolated %s never acknowledges is no lost update',
  (host) => {
    const its = run({}, [at(4118, 'isolate', host)])
    // The first save creates the file, and both editors then save at the other server.
    const acknowledged = records(its.trace, Kind.saveEnded).filter((i) => its.trace.b(i) !== 0)
    expect(acknowledged).toHaveLength(3)
    expect(its.summary.metrics).toMatchObject({ namesForked: 1, lostUpdates: 0 })
  },
)

test.each([
  [3706, 'D1'],
  [408, 'D2'],
])('a disk failure at %i ms stops %s, and its partner continues alone', (ms, host) => {
  const { summary } = run({}, [at(ms, 'wreck', `${host}/disk`)])
  expect(summary).toMatchObject({ endReason: 'quiescent', violations: [] })
  expect(summary.metrics.oneCopySeconds).toBeGreaterThanOrEqual(30)
})

test('a swap that was pending while its server caught up is compared again, and needs no excuse', () => {
  const { parameters, faults } = entry.mutants.find(({ args }) => args?.directory?.keepsPending)
  const { violations, limits, didNotApply } = runVariant(swapTheName, { parameters, faults })
  expect([violations, limits, didNotApply]).toEqual([[], undefined, []])
})

test('a server whose join is refused asks again, and serves only when it has caught up', () => {
  const faults = [
    '3900ms:crash:D2',
    '3900ms:pause:E2=20000000',
    '15s:reboot:D2',
    '15110ms:pause:D2=3000000',
  ]
  const { summary } = run({ editors: 2, partnerTimeoutSeconds: 5 }, faults.map(parseFault))
  expect([summary.violations, summary.limits]).toEqual([[], undefined])
  expect(summary.metrics).toMatchObject({ lostUpdates: 0, editsKept: 'E1, E2' })
})

describe('a swap that commits without an acknowledgement', () => {
  const unacknowledged = (editors: number, faults: readonly string[]) => {
    const all = ['4118ms:crash:D1', '4500ms:reboot:D1', ...faults]
    const { trace, summary } = run({ editors, servers: 1 }, all.map(parseFault))
    expect(summary.violations).toEqual([])
    // The first of E1's saves creates the file.
    const [, ...saves] = records(trace, Kind.saveEnded, /^E1/)
    return {
      saves: saves.map((i) => (trace.b(i) === 0 ? 'unconfirmed' : 'saved')),
      notes: records(trace, Kind.note, /^E1/).map((i) => trace.string(trace.b(i))),
      destroyed: records(trace, Kind.versionGone, /^F1/).length,
      editsKept: summary.metrics.editsKept,
    }
  }
  const SUPERSEDED = ['3900ms:pause:E2=1000000', '4118ms:pause:E1=4000000']

  test('is saved, and its version is kept, although the confirming lookup times out', () => {
    const outage = ['3s:crash:F2', '4636.8ms:crash:D1', '327s:reboot:D1']
    expect(unacknowledged(1, outage)).toEqual({
      saves: ['saved'],
      notes: [],
      destroyed: 0,
      editsKept: 'E1',
    })
  })
  test('is saved once, although another swap has followed it', () => {
    expect(unacknowledged(2, SUPERSEDED)).toEqual({
      saves: ['saved'],
      notes: [],
      destroyed: 0,
      editsKept: 'E1, E2',
    })
  })
  test('is neither destroyed nor repeated if a second restart makes its outcome unknown', () => {
    expect(unacknowledged(2, [...SUPERSEDED, '7s:reboot:D1'])).toEqual({
      saves: ['unconfirmed'],
      notes: ['Outcome unknown: perhaps already done'],
      destroyed: 0,
      editsKept: 'E1, E2',
    })
  })
})

test('a server that has missed the base of a swap does not say that the swap has failed', () => {
  const faults = [
    '3.9s:isolate:D2',
    '38.65s:heal:cable',
    '38.6512s:reboot:D1',
    '38.78s:isolate:D1',
    '45.5s:heal:cable',
  ]
  const { trace, summary } = run({}, faults.map(parseFault))
  const notes = records(trace, Kind.note, /^E2/).map((i) => trace.string(trace.b(i)))
  expect(notes.at(-1)).toBe('Outcome unknown: perhaps already done')
  expect(summary).toMatchObject({ violations: [], metrics: { editsKept: 'E1, E2' } })
})
