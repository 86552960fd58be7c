/** A damaged block excuses only the loss of what it held. */
import { expect, test } from 'vitest'
import { DiskEnd, Kind } from '../../simulation/trace/kinds.ts'
import { noLostUpdate } from '../../systems/bullet/checks/no-lost-update.ts'
import { savedSurvives } from '../../systems/bullet/checks/saved-survives.ts'
import { checkers as eden } from '../../systems/eden/checks/index.ts'
import { answeredSurvives } from '../../systems/files/checks/answered-survives.ts'
import { currentAtOpen } from '../../systems/files/checks/current-at-open.ts'
import { checkers as optimistic } from '../../systems/optimistic/checks/index.ts'
import { votersAreCurrent } from '../../systems/shell/checks/recovery.ts'
import { FakeRun } from '../runs/fake-run.ts'
import { runVariant } from './variant.ts'

const [READ, WRITE] = [0, 1]

function access(run: FakeRun, how: number, block: number, disk = 'B.disk', hash = 0): void {
  run.emit(Kind.diskOpen, disk, block, how).emit(Kind.diskClose, disk, DiskEnd.done, hash)
}
const outcomeOf = ({ limits, told }: FakeRun): string =>
  [...limits.map(({ limit }) => limit), ...told.map(() => 'violated')].join()

test.each([
  [0, 'checkpoint-damaged'],
  [1, 'violated'],
])(
  'an object loses the checkpoint in block 0, and block %i has decayed: %s',
  (decayed, outcome) => {
    const run = new FakeRun().check(eden.find(({ id }) => id === 'last-checkpoint'))
    run.emit(Kind.processCreated, 'B.checksite', 0, run.string('eden-checksite'))
    for (const block of [1, 0]) access(run, WRITE, block)
    run.emit(Kind.blockDecayed, 'B.disk', decayed)
    for (const block of [0, 1]) access(run, READ, block)
    run.emit(Kind.ejectActivated, 'A.node', 1, run.string('old mail'))
    expect(outcomeOf(run)).toBe(outcome)
  },
)

test.each([
  [5, 'both-disks-damaged'],
  [6, 'violated'],
])(
  'block 5 of the log is overwritten, and both disks have lost block %i: %s',
  (decayed, outcome) => {
    const run = new FakeRun().check(optimistic.find(({ id }) => id === 'pages-immutable'))
    run.emit(Kind.treeBlockStored, 'B.blocks', 5)
    for (const disk of ['B.disk1', 'B.disk2']) {
      access(run, WRITE, decayed, disk)
      run.emit(Kind.blockDecayed, disk, decayed)
      access(run, READ, decayed, disk)
    }
    run.emit(Kind.treeBlockStored, 'B.blocks', 5)
    expect(outcomeOf(run)).toBe(outcome)
  },
)

test.each([
  [7, 'only-copy-lost'],
  [8, 'violated'],
])(
  'an acknowledged write is gone from block 7, and block %i has decayed: %s',
  (decayed, outcome) => {
    const run = new FakeRun().check(answeredSurvives)
    const digest = 1234
    run.emit(Kind.writeBegun, 'A.client', 0, digest)
    run.emit(Kind.sendOpen, 'A.client/send1', run.id('B.server'))
    access(run, WRITE, 7, 'B.disk', digest)
    run.emit(Kind.writeDone, 'A.client', 0, digest).emit(Kind.blockDecayed, 'B.disk', decayed)
    access(run, READ, 7)
    run.emit(Kind.crash, 'B')
    expect(outcomeOf(run)).toBe(outcome)
  },
)

test('a block that is repaired on one disk before it decays on the other is not lost', () => {
  const run = new FakeRun().check(optimistic.find(({ id }) => id === 'pages-immutable'))
  run.emit(Kind.treeBlockStored, 'B.blocks', 5)
  for (const disk of ['B.disk1', 'B.disk2']) {
    access(run, WRITE, 5, disk)
    run.emit(Kind.blockDecayed, disk, 5)
    for (const how of [READ, WRITE]) access(run, how, 5, disk)
  }
  run.emit(Kind.treeBlockStored, 'B.blocks', 5)
  expect(outcomeOf(run)).toBe('violated')
})

test.each([
  [3, 'disk-data-lost'],
  [4, 'violated'],
])(
  'the version with its inode in block 3 is gone, and block %i has decayed: %s',
  (decayed, outcome) => {
    const run = new FakeRun().check(savedSurvives)
    access(run, WRITE, 3)
    run.emit(Kind.versionCommitted, 'B.store', 7, 1).emit(Kind.blockDecayed, 'B.disk', decayed)
    for (const block of [3, 4]) access(run, READ, block)
    run.emit(Kind.storeMounted, 'B.store')
    expect(outcomeOf(run)).toBe(outcome)
  },
)

test.each([
  [0, 'disk-data-lost'],
  [2, 'disk-data-lost'],
  [3, 'violated'],
])('the name in block 2 loses an update, and block %i has decayed: %s', (decayed, outcome) => {
  const run = new FakeRun().check(noLostUpdate)
  run.emit(Kind.nameLinked, 'B.directory', 1, 7).emit(Kind.blockDecayed, 'B.disk', decayed)
  access(run, READ, decayed)
  run.emit(Kind.nameLinked, 'B.directory', 1, 8)
  expect(outcomeOf(run)).toBe(outcome)
})

test.each([
  [7, 'only-copy-lost'],
  [8, 'violated'],
])('the file in block 7 is back at version 1, and block %i has decayed: %s', (decayed, outcome) => {
  const run = new FakeRun().check(currentAtOpen)
  run.emit(Kind.fileSaved, 'A.client', 0, 2).emit(Kind.blockDecayed, 'B.disk', decayed)
  access(run, READ, 8)
  run.at(1).emit(Kind.received, 'A.client/send1', run.id('B.server'))
  for (const how of [READ, WRITE]) access(run.at(2), how, 7)
  run.emit(Kind.fileCommitted, 'B.server', 0, 1)
  run.emit(Kind.fileOpening, 'A.client', 0).emit(Kind.fileOpened, 'A.client', 0, 1)
  expect(outcomeOf(run)).toBe(outcome)
})

test.each([
  [0, 'violated'],
  [1, 'log-lost'],
  [2, 'violated'],
])(
  'a server votes without the version in block 1, and block %i has decayed: %s',
  (decayed, outcome) => {
    const run = new FakeRun().check(votersAreCurrent)
    const path = run.string('/a')
    access(run, WRITE, 0)
    run.at(1).emit(Kind.changeWrites, 'A.shell', 2, path)
    access(run.at(2), WRITE, 1)
    run.at(3).emit(Kind.replicaStored, 'B.replica', 2, path)
    access(run.at(4), WRITE, 2)
    run.emit(Kind.blockDecayed, 'B.disk', decayed).emit(Kind.crash, 'B')
    access(run, READ, decayed)
    run.emit(Kind.replicaRejoined, 'B.replica')
    expect(outcomeOf(run)).toBe(outcome)
  },
)

test.each([
  ['its last log record', 18, 25_000, {}, 'only-copy-lost'],
  ['another file’s log record', 16, 9000, { omit: 'break' }, 'close-to-open'],
])('/notes is read stale after the decay of %s', (_, block, decayMs, args, outcome) => {
  const { violations, limits = [] } = runVariant('andrew-or-nfs', {
    parameters: { files: 2 },
    overrides: { args: { 'volume-server': args } },
    faults: [`${decayMs}ms:decay:S/disk=${block}`, `${decayMs}ms:reboot:S`],
  })
  const found = [...violations.map(({ check }) => check), ...limits.map(({ limit }) => limit)]
  expect([...new Set(found)]).toEqual([outcome])
})
