/** The shared sources of evidence report a fault only to those whom it concerns. */
import { expect, test } from 'vitest'
import { FakeRun } from '../../testing/runs/fake-run.ts'
import { Action, DestroyReason, DiskEnd, Kind } from '../trace/kinds.ts'
import { NONE } from '../trace/record.ts'
import { DiskDamage } from './disk-damage.ts'
import { Faults } from './faults.ts'
import { quiesces } from './quiesces.ts'
import { stalls } from './stalls.ts'

const MS = 1e6
const destroyed = (name: string) => [
  [Kind.intervention, 'run', Action.destroy],
  [Kind.processDestroyed, name, DestroyReason.destroyed],
]
function emitAll(run: FakeRun, records): void {
  for (const record of records) run.emit(...record)
}

test.each([
  ['its host is down', 'host-down', [[Kind.crash, 'B']]],
  ['another host is down', undefined, [[Kind.crash, 'A']]],
  [
    'its host has restarted',
    undefined,
    [
      [Kind.crash, 'B'],
      [Kind.reboot, 'B'],
    ],
  ],
  ['a cut lies between them', 'partitioned', [[Kind.cableCut, 'run', 50]]],
  ['a cut lies beyond them', undefined, [[Kind.cableCut, 'run', 150]]],
  [
    'another cut is healed',
    'partitioned',
    [
      [Kind.cableCut, 'run', 50],
      [Kind.cableHealed, 'run', 150],
    ],
  ],
  ['it was terminated', 'process-gone', destroyed('B.needed')],
  ['its neighbour was terminated', undefined, destroyed('B.other')],
  ['it has exited', undefined, [[Kind.processDestroyed, 'B.needed', DestroyReason.exit]]],
  ['it is a lost disk', 'disk-lost', [[Kind.diskLost, 'B.needed']]],
  ['another disk is lost', undefined, [[Kind.diskLost, 'B.other']]],
  [
    'it is a replaced disk',
    undefined,
    [
      [Kind.diskLost, 'B.needed'],
      [Kind.diskReplaced, 'B.needed'],
    ],
  ],
])('the obstacle to what a client needs, if %s, is %s', (_, limit, records) => {
  const run = new FakeRun({ metres: [0, 100] })
  const faults = new Faults(run.context)
  emitAll(run, records)
  expect(faults.obstacle(run.id('A.client'), run.id('B.needed'))?.limit).toBe(limit)
})

test.each([
  ['A', 100, 'A was slowed'],
  ['B', 100, null],
  ['A', 5, null],
])('%s, slowed until %i ms, stalls a client on A from 10 to 20 ms: %s', (host, untilMs, says) => {
  const run = new FakeRun()
  const stallOf = stalls(run.context, new Faults(run.context))
  run
    .emit(Kind.slow, host, 50)
    .at(untilMs * MS)
    .emit(Kind.slow, host, 100)
  expect(stallOf([run.id('A.client')], 10 * MS, 20 * MS)).toBe(says)
})

test.each([
  ['A', 5, 15, 'A was paused'],
  ['B', 5, 15, null],
  ['A', 0, 5, null],
  ['A', 25, 30, null],
])(
  '%s, paused from %i to %i ms, stalls a client on A from 10 to 20 ms: %s',
  (host, fromMs, toMs, says) => {
    const run = new FakeRun()
    const stallOf = stalls(run.context, new Faults(run.context))
    run.at(fromMs * MS).emit(Kind.burstOpen, `${host}/cpu`, NONE, run.string('paused'))
    run.at(toMs * MS).emit(Kind.burstClose, `${host}/cpu`)
    expect(stallOf([run.id('A.client')], 10 * MS, 20 * MS)).toBe(says)
  },
)

test.each([
  ['A.client', 15, 'A.client/send1/SEND.1 was delayed'],
  ['A.other', 15, null],
  ['A.client', 5, null],
  ['A.client', 0.1, null],
])(
  'a frame of %s that takes until %d ms stalls the client from 10 to 20 ms: %s',
  (sender, arrivesMs, says) => {
    const run = new FakeRun()
    const stallOf = stalls(run.context, new Faults(run.context))
    const attempt = `${sender}/send1/SEND.1/try1`
    run.emit(Kind.intervention, 'run', Action.delay, 60_000)
    run.emit(Kind.transmitOpen, attempt).emit(Kind.transmitClose, attempt)
    run.at(arrivesMs * MS).emit(Kind.tally, attempt)
    expect(stallOf([run.id('A.client')], 10 * MS, 20 * MS)).toBe(says)
  },
)

const decay = [Kind.blockDecayed, 'B.disk', 7]
const access = (how: 'read' | 'write', block: number, disk = 'B.disk') => [
  [Kind.diskOpen, disk, block, how === 'read' ? 0 : 1],
  [Kind.diskClose, disk, DiskEnd.done],
]

test.each([
  ['a decayed block that was read', 1, 1, [decay, ...access('read', 7)]],
  ['a decayed block that was not read', 0, 1, [decay, ...access('read', 8)]],
  ['a block that was read before it decayed', 0, 1, [...access('read', 7), decay]],
  ['the same block of another disk', 0, 1, [decay, ...access('read', 7, 'B.disk2')]],
  ['a block that was rewritten first', 0, 0, [decay, ...access('write', 7), ...access('read', 7)]],
  [
    'a write that a crash tore',
    0,
    0,
    [[Kind.crash, 'B'], [Kind.blockTorn, 'B.disk', 7], ...access('read', 7)],
  ],
  ['a failed disk', 1, 1, [[Kind.diskLost, 'B.disk']]],
  ['the failed disk of another host', 0, 0, [[Kind.diskLost, 'A.disk']]],
])('after %s, %i damage is found and %i present', (_, found, present, records) => {
  const run = new FakeRun()
  const damage = new DiskDamage(run.context)
  emitAll(run, records)
  const server = run.id('B.server')
  expect([damage.found(server).length, damage.present(server).length]).toEqual([found, present])
})

test.each([
  ['a thread of the server', true, destroyed('B.server-worker1')],
  ['a local process that has called the server', true, destroyed('B.watcher')],
  ['a local process that has nothing to do with it', false, destroyed('B.other')],
  [
    'a helper that has restarted',
    false,
    [...destroyed('B.watcher'), [Kind.processCreated, 'B.watcher#2']],
  ],
])('whether the end of %s excuses a blocked sender: %s', (_, isExcused, records) => {
  const run = new FakeRun().check(quiesces)
  const server = run.id('B.server')
  run.emit(Kind.sendOpen, 'B.watcher/send1', server).emit(Kind.sendClose, 'B.watcher/send1')
  run.emit(Kind.sendOpen, 'A.client/send1', server)
  emitAll(run, records)
  run.end()
  expect([run.limits.map(({ limit }) => limit), run.told.length]).toEqual(
    isExcused ? [['process-gone'], 0] : [[], 1],
  )
})
