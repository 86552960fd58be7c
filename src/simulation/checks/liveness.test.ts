import { expect, test } from 'vitest'
import { FakeRun } from '../../testing/runs/fake-run.ts'
import { Action, DestroyReason, EndReason, Kind } from '../trace/kinds.ts'
import { livenessCheck } from './liveness.ts'

/** A.client has begun a read that needs `needed`. */
function reading(needed = 'B.server') {
  const run = new FakeRun({ metres: [0, 100] })
  const check = livenessCheck({
    id: 'reads-finish',
    label: 'reads finish',
    says: 'Every read finishes.',
    deadlineMs: 10,
    track(context, operations) {
      context.observe([Kind.readBegun], (at) =>
        operations.begin([at.entity, at.a], at, { what: 'read', needs: () => [run.id(needed)] }),
      )
      context.observe([Kind.cacheMiss], (at) => operations.progress([at.entity, at.a], at))
      context.observe([Kind.readDone], (at) => operations.finish([at.entity, at.a]))
    },
  })
  return run.check(check).emit(Kind.readBegun, 'A.client')
}

function outcome(run, records, reason, endMs = 20) {
  run.at(15e6)
  for (const record of records) run.emit(...record)
  run.at(endMs * 1e6).end(reason)
  return [...run.told.map(() => 'violated'), ...run.limits.map(({ limit }) => limit)].join() || 'ok'
}

const crash = [Kind.crash, 'B']
const partition = [Kind.cableCut, 'run', 50]
const kill = [Kind.processDestroyed, 'B.server', DestroyReason.destroyed]

test.each([
  ['finished', 'ok', [[Kind.readDone, 'A.client']]],
  ['unfinished', 'violated', []],
  ['finished by another instance', 'violated', [[Kind.readDone, 'A.other']]],
  ['client crashed', 'ok', [[Kind.processDestroyed, 'A.client', DestroyReason.crash]]],
  ['client exited silently', 'violated', [[Kind.processDestroyed, 'A.client', DestroyReason.exit]]],
  ['server down', 'host-down', [crash]],
  ['server rebooted', 'violated', [crash, [Kind.reboot, 'B']]],
  ['server destroyed', 'process-gone', [kill]],
  ['server restarted', 'violated', [kill, [Kind.processCreated, 'B.server#2']]],
  ['partition', 'partitioned', [partition]],
  ['partition healed', 'violated', [partition, [Kind.cableHealed, 'run', 50]]],
  ['cut elsewhere', 'violated', [[Kind.cableCut, 'run', 150]]],
])('at quiescence, %s: %s', (_, expected, records) => {
  expect(outcome(reading(), records, EndReason.quiescent)).toBe(expected)
})

test('a fault on a host that the operation does not need is no excuse', () => {
  expect(outcome(reading('A.server'), [crash, partition], EndReason.quiescent)).toBe('violated')
})

test.each([
  ['overdue', 'violated', [], 20],
  ['only retried', 'violated', [[Kind.readBegun, 'A.client']], 20],
  ['advancing', 'ok', [[Kind.cacheMiss, 'A.client']], 20],
  ['just repaired', 'run-too-short', [[Kind.intervention, 'run', Action.heal]], 20],
  ['repaired long ago', 'violated', [[Kind.intervention, 'run', Action.heal]], 30],
  ['still paused', 'run-too-short', [[Kind.intervention, 'run', Action.pause, 50_000]], 30],
  ['slow server', 'run-too-short', [[Kind.slow, 'B', 10]], 30],
])('at the time limit, %s: %s', (_, expected, records, endMs) => {
  expect(outcome(reading(), records, EndReason.time, endMs)).toBe(expected)
})
