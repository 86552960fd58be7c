import { expect, test } from 'vitest'
import { METRICS } from '../../../scenario/registry/metrics.ts'
import { FrameOutcome, Kind } from '../../../simulation/trace/kinds.ts'
import { FakeRun } from '../../../testing/runs/fake-run.ts'

function measuring(...names: readonly string[]): FakeRun {
  const run = new FakeRun()
  for (const name of names) run.measure(METRICS[name]!)
  return run
}

/** 1 ms from its queue to its end, whatever comes of it. */
function frame(run: FakeRun, host: string, name: string, bytes: number, outcome: number): void {
  run.emit(Kind.frameQueued, name, bytes)
  run.emit(Kind.transmitOpen, `${name}/try1`, 8 * bytes, run.id(host)).at(run.now + 1e6)
  run.emit(Kind.transmitClose, `${name}/try1`, 8 * bytes, outcome === FrameOutcome.sent ? 0 : 1)
  run.emit(Kind.frameDone, name, outcome)
}

test('dropped frames can leave the 95th-percentile delay undefined', () => {
  const of = (sent: number, abandoned: number) => {
    const run = measuring('delayP95Ms')
    for (let i = 0; i < sent; i++) frame(run, 'A', `A.a/send${i}/SEND.1`, 64, FrameOutcome.sent)
    for (let i = 0; i < abandoned; i++)
      frame(run, 'A', `A.b/send${i}/SEND.1`, 64, FrameOutcome.abandoned)
    return run.end()[0]
  }
  expect(of(95, 5)).toBeCloseTo(1, 1)
  expect(of(94, 6)).toBeNull()
  expect(of(0, 0)).toBeNull()
})

test('shares are measured in bytes, not frames', () => {
  const run = measuring('luckiestToUnluckiestRatio')
  frame(run, 'A', 'A.a/send1/SEND.1', 1500, FrameOutcome.sent)
  for (const i of [1, 2, 3]) frame(run, 'B', `B.b/send${i}/SEND.1`, 50, FrameOutcome.sent)
  expect(run.end()).toEqual([10])
})
