import { expect, test } from 'vitest'
import { Kind } from '../../../simulation/trace/kinds.ts'
import { machinesInDetails } from '../../../testing/pictures/details-picture.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { records, type Trial, trial } from '../../../testing/runs/trial.ts'
import { coordinatorInDoubt } from '../scenarios/coordinator-in-doubt/document.ts'
import { twoPhaseCommit } from '../scenarios/two-phase-commit/document.ts'
import { diskLogsAt, durableWords } from './disk-logs.ts'

const logs = ({ trace, setup }: Trial, prefix = trace.length) =>
  Object.fromEntries(
    diskLogsAt(trace, setup, prefix).map(({ host, records: its }) => [
      host,
      its.map((each) => `${each.text}: ${durableWords(each)}`),
    ]),
  )
const after = ({ trace }: Trial, kind: number, entity: RegExp, nth = 0) =>
  (records(trace, kind, entity)[nth] as number) + 1

test('distinguishes forced from unforced records, and durable from volatile', async () => {
  const run = trial(twoPhaseCommit)
  expect(logs(run, after(run, Kind.logForced, /^P1/)).P1).toEqual([
    'T50 prepared: forced, on its way to the disk',
  ])
  expect(logs(run)).toMatchObject({
    C: ['T50 commit: forced, on the disk', 'T50 end: not forced, in memory only'],
    P3: ['T50 prepared: forced, on the disk', 'T50 commit: forced, on the disk'],
  })
  const { rows } = (await figureOf(run, 'disk-logs'))()
  expect(rows).toHaveLength(8)
  expect(rows[0].cells[0]).toMatchObject({
    text: 'T1 commit',
    record: after(run, Kind.logForced, /^C/) - 1,
  })
})

test('a crash loses volatile records', () => {
  const run = trial(coordinatorInDoubt)
  const prefix = after(run, Kind.crash, /^C$/)
  expect(logs(run, prefix).C).toEqual(['T53 commit: forced, lost in the crash'])
  expect(logs(run, prefix).P1).toEqual(['T53 prepared: forced, on the disk'])
})

test('a crashed machine shows its prepared state', async () => {
  const crashed = trial(twoPhaseCommit, { parameters: { happens: 'participant-crashes' } })
  const { trace } = crashed
  const prefix = after(crashed, Kind.crash, /^P1$/) + 40
  const down = await machinesInDetails(crashed, trace.cursorAfter(prefix))
  expect(down.said('P1')).toMatch(/crashed, Log PREPARED, Lock x –/)
  const doubt = trial(coordinatorInDoubt)
  const waiting = after(doubt, Kind.lockAwaited, /^P2/, 1) + 1
  const { said } = await machinesInDetails(doubt, doubt.trace.cursorAfter(waiting))
  expect(said('P2')).toMatch(/Lock x held, Waiting A B.*T1 prepared/)
  expect(said('P1')).not.toMatch(/Waiting/)
})
