import { expect, test } from 'vitest'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { records, type Trial, trial } from '../../../testing/runs/trial.ts'
import { coordinatorInDoubt } from '../scenarios/coordinator-in-doubt/document.ts'
import { twoPhaseCommit } from '../scenarios/two-phase-commit/document.ts'
import { findCycle, hasLocks, lockWaitsAt } from './lock-waits.ts'

const at = ({ trace, setup }: Trial, prefix: number) => lockWaitsAt(trace, setup, prefix)
const shown = (run: Trial, prefix: number) =>
  at(run, prefix).map(({ host, item, holders, waiters }) => [host, item, ...holders, ...waiters])

test('transactions that lock in opposite orders deadlock', async () => {
  const run = trial(twoPhaseCommit, { parameters: { happens: 'deadlock' } })
  const waits = records(run.trace, Kind.lockWaitsFor)
  expect(waits).toHaveLength(2)
  const [first = 0, second = 0] = waits
  expect(findCycle(at(run, first + 1))).toBeNull()
  const inCycle = second + 1
  expect(findCycle(at(run, inCycle))?.slice().sort()).toEqual(['T50', 'T51'])
  const figure = await figureOf(run, 'lock-table')
  expect(figure(inCycle).title).toMatch(/^Deadlock of T[12] and T[12]$/)
  expect(shown(run, inCycle)).toHaveLength(3)
  const [aborted = 0] = records(run.trace, Kind.decided)
  expect(run.trace.a(aborted)).toBe(0)
  expect(run.trace.time(aborted) - run.trace.time(second)).toBeGreaterThan(300e6)
  expect(at(run, run.trace.length)).toEqual([])
  expect(figure().title).toBe('No lock is held')
  expect(run.summary.violations).toEqual([])
  expect(run.summary.endReason).toBe('quiescent')
})

test('a waiting reader is not a deadlock', () => {
  const run = trial(coordinatorInDoubt)
  expect(hasLocks(run.trace, run.setup)).toBe(true)
  const last = records(run.trace, Kind.lockAwaited).at(-1) as number
  const locks = at(run, last + 2)
  expect(locks.flatMap(({ waiters }) => waiters)).toHaveLength(2)
  expect(findCycle(locks)).toBeNull()
})
