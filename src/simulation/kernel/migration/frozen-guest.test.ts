// @slow
// Access to a frozen program's memory is deferred until it resumes, here or on its new host. Nothing is written to the
// old copy, and no request is executed twice.
import { describe, expect, test } from 'vitest'
import { processMigration } from '../../../systems/migration/scenarios/process-migration/document.ts'
import { records, type Trial, trial } from '../../../testing/runs/trial.ts'
import { DestroyReason, Kind, MoveResult } from '../../trace/kinds.ts'
import type { ParameterValue } from '../../trace/run-inputs.ts'

type ParameterValues = Readonly<Record<string, ParameterValue>>

/** The program's data server runs on `host`. */
function leaning(host: string, parameters: ParameterValues = {}, afterMs = 300): Trial {
  const processes = processMigration.processes.map((part) => {
    if (part.name === 'owner') return { ...part, args: { ...part.args, afterMs } }
    return part.name === 'server' ? { ...part, host } : part
  })
  const small = { addressSpaceKB: 64, workingSetKB: 32, leans: 'yes' }
  const document = { ...processMigration, processes }
  return trial(document, { parameters: { ...small, ...parameters } })
}
/** A run's violations. A run that never ends has left a process blocked. */
const broken = ({ summary }: Trial) => [
  ...new Set(summary.violations.map(({ check }) => check)),
  ...(summary.endReason === 'quiescent' ? [] : [summary.endReason]),
]
/** Whether the program reports a wrong or missing page. */
const complains = ({ trace }: Trial) =>
  Array.from({ length: trace.length }, (_, i) => trace.nameOf(trace.entity(i))).some((name) =>
    /\.worker(#\d+)?\/worker$/.test(name),
  )
const moves = ({ trace }: Trial) =>
  records(trace, Kind.moveClose)
    .filter((i) => trace.nameOf(trace.entity(i)).includes('.worker/send'))
    .map((i) => trace.a(i))
const putOff = ({ trace }: Trial) => {
  const frozen = trace.time(records(trace, Kind.guestFrozen)[0] as number)
  const packets = records(trace, Kind.putOffFrozen).filter((i) =>
    /DATA/.test(trace.nameOf(trace.entity(i))),
  )
  return [...packets, ...records(trace, Kind.movePutOff)].filter((i) => trace.time(i) >= frozen)
}

describe.each(['C', 'Old', 'New'])('a server on %s moves data to a migrating program', (host) => {
  test.each(['pre-copy', 'freeze-and-copy'])('%s: each page whole, each request once', (method) => {
    const t = leaning(host, { method })
    expect(moves(t).length).toBeGreaterThan(10)
    expect(new Set(moves(t))).toEqual(new Set([MoveResult.done]))
    expect([complains(t), broken(t)]).toEqual([false, []])
    expect(t.summary.metrics.runningCopyState).toBe('New')
  })
})

/** The owner returns just before a page is moved, so the move finds the program frozen. */
const MEETS_MS = 331

test.each(['C', 'Old', 'New'])(
  'a move from %s waits for as long as the program is frozen',
  (host) => {
    const t = leaning(host, { method: 'freeze-and-copy', addressSpaceKB: 192 }, MEETS_MS)
    expect(putOff(t).length).toBeGreaterThan(0)
    expect([complains(t), broken(t)]).toEqual([false, []])
  },
)

test.each([
  ['call-lost', 'Old'],
  ['here-lost', 'New'],
  ['word-lost', 'New'],
])('%s: the program is found where it resumes, on %s', (happens, end) => {
  for (const host of ['C', 'Old', 'New']) {
    const t = leaning(host, { happens, method: 'freeze-and-copy' }, MEETS_MS)
    expect([host, complains(t), broken(t)]).toEqual([host, false, []])
    expect(t.summary.metrics.runningCopyState).toBe(end)
  }
})

/** A process on `host` applies `what` to the program's first process while it is frozen. */
function meddled(host: string, what: 'destroy' | 'suspend'): Trial {
  const meddler = {
    name: 'meddler',
    host,
    program: 'script',
    args: {
      do: [
        { send: { to: { process: 'Old.mover' } }, as: 'program' },
        { sleep: { ms: 450 } },
        { [what]: { variable: 'program' } },
      ],
    },
  }
  const document = { ...processMigration, processes: [...processMigration.processes, meddler] }
  const parameters = { addressSpaceKB: 192, workingSetKB: 32, method: 'freeze-and-copy' }
  return trial(document as typeof processMigration, { parameters })
}

describe.each(['C', 'Old', 'New'])('at the request of a process on %s', (host) => {
  test('the copy that resumes is destroyed, not the old one', () => {
    const { trace } = meddled(host, 'destroy')
    const destroyed = records(trace, Kind.processDestroyed)
      .filter((i) => trace.a(i) === DestroyReason.destroyed)
      .map((i) => trace.nameOf(trace.entity(i)))
    expect(destroyed).toEqual(['New.counter'])
  })
  test('the copy that resumes is suspended', () => {
    const { trace } = meddled(host, 'suspend')
    const stopped = records(trace, Kind.controlled).map((i) => trace.nameOf(trace.a(i)))
    expect(stopped).toEqual(['New.counter'])
  })
})

test('a program migrates with its remaining processes after one is destroyed', () => {
  const interventions = [{ time: 310_000_000, action: 'destroy', target: 'Old.counter' }]
  const parameters = { addressSpaceKB: 64, workingSetKB: 32 }
  const { trace, summary } = trial(processMigration, { parameters, interventions })
  const thawed = records(trace, Kind.guestThawed).map((i) => trace.nameOf(trace.entity(i)))
  expect([thawed, summary.didNotApply, summary.endReason]).toEqual([
    ['New.worker'],
    [],
    'quiescent',
  ])
})
