import { expect, test } from 'vitest'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { NONE } from '../../../simulation/trace/record.ts'
import { FakeRun } from '../../../testing/runs/fake-run.ts'
import { checkers } from './index.ts'

const MS = 1e6

test.each([
  [100, 'client-paused'],
  [1, 'violated'],
])('a request that is 100 ms late after a pause of %i ms: %s', (pauseMs, outcome) => {
  const run = new FakeRun().check(checkers.find(({ id }) => id === 'response-time-law'))
  run.emit(Kind.thinkBegun, 'A.load', 100_000)
  run.at(100 * MS).emit(Kind.burstOpen, 'A/cpu', NONE, run.string('paused'))
  run.at((100 + pauseMs) * MS).emit(Kind.burstClose, 'A/cpu')
  run.at(200 * MS).emit(Kind.loadRequested, 'A.load', run.id('B.server'))
  run.at(210 * MS).emit(Kind.loadAnswered, 'A.load', run.id('B.server'), 1)
  run.end()
  expect([...run.limits.map(({ limit }) => limit), ...run.told.map(() => 'violated')]).toEqual([
    outcome,
  ])
})
