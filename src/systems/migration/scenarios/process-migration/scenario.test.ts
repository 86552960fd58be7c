// @slow
import { describe, expect, test } from 'vitest'
import { parseFault } from '../../../../many-runs/search/mutants.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { kindNumber } from '../../../../simulation/trace/named-record.ts'
import type { ParameterValue, RunInputs } from '../../../../simulation/trace/run-inputs.ts'
import { records, type Trial, trial } from '../../../../testing/runs/trial.ts'
import { processMigration } from './document.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>
const run = (parameters: ParameterValues = {}, rest: Partial<RunInputs> = {}, lossPercent = 0) =>
  trial(
    { ...processMigration, network: { ...processMigration.network, lossPercent } },
    { parameters: { addressSpaceKB: 64, workingSetKB: 32, ...parameters }, ...rest },
  )
const broken = ({ summary }: Trial) => [...new Set(summary.violations.map(({ check }) => check))]
/** What the client heard, in order. */
const counts = ({ trace }: Trial) => records(trace, Kind.countHeard).map((i) => trace.b(i))
const inOrder = (n: number) => Array.from({ length: n }, (_, i) => i + 1)

describe('pre-copy and stop-and-copy', () => {
  test('pre-copy converges and shortens the freeze', () => {
    const [before, after] = ['pre-copy', 'freeze-and-copy'].map((method) => run({ method })) as [
      Trial,
      Trial,
    ]
    const { trace } = before
    const left = records(trace, Kind.roundEnded).map((i) => trace.b(i))
    expect(left).toEqual([...left].sort((x, y) => y - x))
    expect(Number(before.summary.metrics.freezeMs)).toBeLessThan(100)
    expect(Number(after.summary.metrics.freezeMs)).toBeCloseTo(264, 0)
    for (const each of [before, after]) {
      expect(each.summary.metrics.runningCopyState).toBe('New')
      expect(counts(each)).toEqual(inOrder(counts(each).length))
      expect(broken(each)).toEqual([])
    }
  })
  test('the source shows the pages left to copy', () => {
    const { trace } = run()
    const shown = records(trace, kindNumber('change:value') ?? -1, /^Old\.mover\/KB to copy/)
    const [changed] = records(trace, Kind.roundEnded).map((i) => trace.b(i))
    const toCopy = shown.map((i) => trace.b(i))
    expect(toCopy.slice(0, 10)).toEqual([64, 56, 48, 40, 32, 24, 16, 8, 0, changed])
    expect(toCopy.at(-1)).toBe(0)
  })
  test('nothing is left to copy when the new machine has died', () => {
    const { trace } = run({}, { interventions: [{ time: 500e6, action: 'crash', target: 'New' }] })
    const shown = records(trace, kindNumber('change:value') ?? -1, /^Old\.mover\/KB to copy/)
    expect(shown.slice(-2).map((i) => trace.b(i))).toEqual([32, 0])
  })
  test('a high dirty rate still ends in a freeze', () => {
    const { summary } = run({ dirtyKBps: 600, workingSetKB: 63, roundsMax: 8 })
    expect(Number(summary.metrics.precopyRounds)).toBeLessThan(8)
    expect(summary.metrics.runningCopyState).toBe('New')
  })
  test('only what the other machine has acknowledged counts as copied', () => {
    const copied = (rest: Partial<RunInputs> = {}) =>
      Number(run({ method: 'freeze-and-copy' }, rest).summary.metrics.copiedKB)
    expect(copied()).toBe(64)
    const partition = (time: number) =>
      copied({ interventions: [{ time, action: 'crash', target: 'New' }] })
    expect(partition(327e6)).toBe(0)
    // A MoveTo takes 26 ms for its 8 KB.
    expect(partition(450e6)).toBe(32)
  })
  test('the program has the same identifier before and after', () => {
    const { trace } = run()
    const who = records(trace, Kind.executed).map((i) => trace.nameOf(trace.a(i)))
    expect([...new Set(who)]).toEqual(['Old.counter', 'New.counter'])
  })
})

/** The client stands on another machine. */
const from = (host: string, parameters: ParameterValues = {}) => {
  const processes = processMigration.processes.map((part) =>
    part.name === 'client' ? { ...part, host } : part,
  )
  return trial(
    { ...processMigration, processes },
    { parameters: { addressSpaceKB: 64, workingSetKB: 32, ...parameters } },
  )
}

describe('a local client', () => {
  test.each([
    ['Old', 'pre-copy'],
    ['Old', 'freeze-and-copy'],
    ['New', 'pre-copy'],
    ['New', 'freeze-and-copy'],
  ])('on %s, before or after the move, %s: nothing is lost and nothing doubled', (host, method) => {
    const moved = from(host, { method })
    expect(counts(moved)).toEqual(inOrder(counts(moved).length))
    expect(counts(moved).length).toBeGreaterThan(20)
    expect(moved.summary.metrics.runningCopyState).toBe('New')
    expect(broken(moved)).toEqual([])
  })
})

test('on the 3 Mb network, too, a logical host is found where it has gone', () => {
  const network = { ...processMigration.network, preset: 'eth3' }
  const parameters = { addressSpaceKB: 64, workingSetKB: 32, happens: 'here-lost' }
  const moved = trial({ ...processMigration, network }, { parameters })
  expect(counts(moved)).toEqual(inOrder(counts(moved).length))
  expect([moved.summary.metrics.runningCopyState, broken(moved)]).toEqual(['New', []])
})

describe('faults', () => {
  test('a destination crash during copying aborts the migration', () => {
    const died = run({ happens: 'new-dies', addressSpaceKB: 256 })
    expect(died.summary.metrics.runningCopyState).toBe('Old')
    expect(counts(died)).toEqual(inOrder(counts(died).length))
  })
  test('a client that misses the announcement broadcasts', () => {
    const [told, untold] = ['nothing', 'here-lost'].map((happens) => run({ happens })) as [
      Trial,
      Trial,
    ]
    expect(Number(untold.summary.metrics.sendDelayMs)).toBeGreaterThan(
      Number(told.summary.metrics.sendDelayMs),
    )
    expect(broken(untold)).toEqual([])
    expect(counts(untold)).toEqual(inOrder(counts(untold).length))
  })
  test('a residual dependency fails with the source', () => {
    const [free, leaning] = ['no', 'yes'].map((leans) =>
      run({ happens: 'old-dies', leans, addressSpaceKB: 256 }),
    ) as [Trial, Trial]
    const stuck = ({ trace }: Trial) =>
      Array.from({ length: trace.length }, (_, i) => i).some(
        (i) => trace.nameOf(trace.entity(i)) === 'New.worker/worker',
      )
    expect([stuck(free), stuck(leaning)]).toEqual([false, true])
  })
})

/** From the hand-over on: nothing before it is changed. */
const late = (action: string, ms: number, target: string, amount?: number) => ({
  time: ms * 1e6,
  action,
  target,
  ...(amount ? { amount } : {}),
})

describe('lost handover messages', () => {
  test.each([
    ['word-lost', 'New'],
    ['call-lost', 'Old'],
    ['dies-in-doubt', 'given up'],
  ])('%s: the source queries the outcome: %s', (happens, end) => {
    const doubted = run({ happens })
    expect(records(doubted.trace, Kind.moveInDoubt).length).toBeGreaterThan(0)
    expect([doubted.summary.metrics.runningCopyState, broken(doubted)]).toEqual([end, []])
    expect(doubted.summary.endReason).toBe('quiescent')
  })
  test('a ticket reported unused is refused later', () => {
    const copies = [2, 3, 4, 5, 6].map((n) => late('lose', 300, `Old.mover/send3/SEND.${n}`))
    const delayed = late('delay', 300, 'Old.mover/send3/SEND.1', 2_500_000)
    const refused = run({}, { interventions: [delayed, ...copies] })
    expect([refused.summary.metrics.runningCopyState, broken(refused)]).toEqual(['Old', []])
    expect(refused.summary.didNotApply).toEqual([])
  })
  test('the source blocks while the destination is down', () => {
    const gone = run({ happens: 'word-lost' }, { interventions: [late('crash', 1200, 'New')] })
    expect(gone.summary.endReason).toBe('time')
    expect([gone.summary.metrics.runningCopyState, broken(gone)]).toEqual(['in doubt', []])
  })
})

describe('each check catches its mutant', () => {
  test('keeping the source copy runs two', () => {
    expect(broken(run({ oldCopy: 'kept' }))).toContain('one-copy-runs')
  })
  test('skipping the final copy leaves stale memory', () => {
    expect(broken(run({ rest: 'left' }))).toContain('same-memory')
  })
  test('guessing in doubt runs two copies or none', () => {
    expect(broken(run({ inDoubt: 'goes-on', happens: 'word-lost' }))).toContain('one-copy-runs')
    const none = run({ inDoubt: 'gives-up', happens: 'call-lost' })
    expect(broken(none)).toEqual(['program-kept', 'counted-in-order'])
  })
  test('resuming after a destination crash undoes acknowledged requests', () => {
    const undone = run({ inDoubt: 'goes-on', happens: 'dies-in-doubt' })
    expect(broken(undone)).toEqual(['counted-in-order'])
  })
  test('a request is lost where a frozen program’s kernel is silent', () => {
    const off = { replyPending: 'off', method: 'freeze-and-copy', addressSpaceKB: 256 }
    expect(broken(run(off))).toEqual(['counted-in-order'])
    expect(broken(run({ ...off, replyPending: 'on' }))).toEqual([])
  })
})

test('requests execute once under loss and destination crashes', () => {
  const ends = new Set<unknown>()
  for (let seed = 1; seed <= 8; seed++) {
    const at = { time: (320 + 74 * seed) * 1e6, action: 'crash', target: 'New' }
    const back = { time: (1200 + seed) * 1e6, action: 'reboot', target: 'New' }
    const interventions = seed % 2 ? [at, ...(seed % 3 ? [back] : [])] : []
    const result = run({}, { seed, interventions }, seed % 6)
    expect([seed, broken(result)]).toEqual([seed, []])
    ends.add(result.summary.metrics.runningCopyState)
  }
  expect([...ends]).toEqual(expect.arrayContaining(['New', 'Old']))
})

describe.each([64, 1024])('with %i KB faults strike where the story says', (addressSpaceKB) => {
  const at = (parameters: ParameterValues) =>
    trial(processMigration, { parameters: { addressSpaceKB, ...parameters } }, 'summaries')
  test('the new machine dies in the second round', () => {
    const { trace } = at({ happens: 'new-dies' })
    const died = records(trace, Kind.crash)[0] as number
    const rounds = records(trace, Kind.roundBegun).map((i) => [trace.a(i), i < died])
    expect(rounds).toEqual([
      [1, true],
      [2, true],
    ])
  })
  test('the answer and its copy are lost, and the third request comes to the new machine', () => {
    expect(broken(at({ happens: 'answer-lost' }))).toEqual([])
    expect(broken(at({ happens: 'answer-lost', answers: 'stay' }))).toContain(
      'executed-at-most-once',
    )
  })
})

describe('no false alarm', () => {
  const outcome = (parameters: ParameterValues, seed: number, faults: readonly string[]) => {
    const { summary } = run(parameters, { seed, interventions: faults.map(parseFault) })
    const limits = (summary.limits ?? []).map(({ check, limit }) => `${check}: ${limit}`)
    return { violations: summary.violations, limits }
  }
  test('a Send that has migrated is retransmitted by the new machine while the old one is down', () => {
    const faults = ['1.88s:crash:Old', '2.83s:reboot:Old']
    expect(outcome({ addressSpaceKB: 256, leans: 'yes' }, 9281, faults).violations).toEqual([])
  })
  test.each([
    ['before it has allocated the memory', 7501, 'no', '200us'],
    ['while it is frozen', 6041, 'yes', '800ms'],
  ])('the counter is terminated %s, and the worker migrates alone', (_, seed, leans, time) => {
    expect(outcome({ leans }, seed, [`${time}:destroy:Old.counter`])).toEqual({
      violations: [],
      limits: ['counted-in-order: program-lost'],
    })
  })
  test('the counter is terminated while it is frozen, and the migration fails', () => {
    const parameters = { happens: 'call-lost', addressSpaceKB: 256, workingSetKB: 64, leans: 'yes' }
    const { violations, limits } = outcome(parameters, 1961, ['2.58s:destroy:Old.counter'])
    expect(violations).toEqual([])
    expect(limits).toContain('program-kept: program-lost')
  })
})
