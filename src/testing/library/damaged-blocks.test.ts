/** A damaged block excuses only the loss of what it held. */
import { expect, test } from 'vitest'
import { checkers as eden } from '../../systems/eden/checks/index.ts'
import { answeredSurvives } from '../../systems/files/checks/answered-survives.ts'
import { checkers as optimistic } from '../../systems/optimistic/checks/index.ts'
import { DiskEnd, Kind } from '../../trace/kinds.ts'
import { FakeRun } from '../runs/fake-run.ts'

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
