import { expect, test } from 'vitest'
import { type InlineProgram, runPrograms } from '../../../testing/runs/programs.ts'
import { records, room } from '../../../testing/runs/trial.ts'
import { Kind } from '../../trace/kinds.ts'
import { message } from '../message.ts'
import { Load, Store } from '../migration/migration-calls.ts'
import {
  Allocate,
  Compute,
  Delay,
  Destroy,
  GetTime,
  Note,
  Receive,
  Reply,
  Send,
} from './system-calls.ts'
import { CreateSemaphore, Fork, Join, P, SetAffinity, SetPriority, V } from './thread-calls.ts'

const MS = 1e6
const host = (settings = {}) =>
  room({ hosts: [{ name: 'A', metre: 0, ...settings }], processes: [] })
const run = (settings: object, main: InlineProgram) =>
  runPrograms(host(settings), { 'A.main': main })
const sliced = (timeSliceMs: number) => ({ options: { timeSliceMs } })

function* parallel(count: number, body: Parameters<typeof Fork>[1]) {
  const threads = []
  for (let i = 0; i < count; i++) threads.push(yield* Fork('worker', body))
  for (const thread of threads) yield* Join(thread)
}

const counter = (locked: boolean) =>
  function* () {
    const { start } = yield* Allocate(4)
    const mutex = yield* CreateSemaphore('mutex', 1)
    yield* parallel(3, function* () {
      for (let i = 0; i < 10; i++) {
        if (locked) yield* P(mutex)
        const value = yield* Load(start)
        yield* Compute(MS)
        yield* Store(start, value + 1)
        if (locked) yield* V(mutex)
      }
    })
    yield* Note(String(yield* Load(start)))
  }

test('updates are lost only if a time slice ends inside an unprotected critical section', () => {
  expect(run(sliced(100), counter(false)).notes).toEqual(['30'])
  expect(Number(run(sliced(2.5), counter(false)).notes[0])).toBeLessThan(30)
  expect(run(sliced(2.5), counter(true)).notes).toEqual(['30'])
  expect(run({ ...sliced(0.3), processors: 2 }, counter(true)).notes).toEqual(['30'])
})

test.each([
  [1, 0, 4],
  [2, 0, 2],
  [4, 0, 1],
  [4, 2, 4],
])('%i processors, affinity %i: four 1 s jobs take %i s', (processors, affinity, seconds) => {
  const { summary } = run({ processors }, () =>
    parallel(4, function* () {
      if (affinity) yield* SetAffinity(affinity)
      yield* Compute(1e9)
    }),
  )
  expect(summary.simulatedNs / 1e9).toBeCloseTo(seconds, 1)
})

test.each([
  [1, 20],
  [-1, 110],
])('a thread of priority %i beside a 100 ms job ends at %i ms', (priority, ms) => {
  const { notes } = run({}, function* () {
    const thread = yield* Fork('other', function* () {
      yield* SetPriority(priority)
      yield* Delay(10 * MS)
      yield* Compute(10 * MS)
      yield* Note(String(yield* GetTime()))
    })
    yield* Compute(100 * MS)
    yield* Join(thread)
  })
  expect(Number(notes[0]) / MS).toBeCloseTo(ms, -1)
})

test('a switch between threads has its own cost', () => {
  const time = (threadSwitchMicros: number) =>
    run({ options: { timeSliceMs: 1, threadSwitchMicros } }, counter(false)).summary.simulatedNs
  expect(time(0)).toBeLessThan(31 * MS)
  expect(time(1000)).toBeGreaterThan(57 * MS)
})

test.each([
  [1, 4],
  [2, 2],
  [4, 1],
])('%i threads on one queue serve four blocking requests in %i s', (threads, seconds) => {
  const { summary, notes } = runPrograms(
    room({
      hosts: [
        { name: 'A', metre: 0 },
        { name: 'S', metre: 9, buffers: 8 },
      ],
      processes: [],
    }),
    {
      'S.server': () =>
        parallel(threads, function* () {
          for (;;) {
            const { from } = yield* Receive()
            yield* Delay(1e9)
            yield* Reply(message(0), from)
          }
        }),
      'A.client': (pidOf) =>
        parallel(4, function* () {
          yield* Note((yield* Send(pidOf('S.server'), message(1))).result)
        }),
    },
  )
  expect(notes).toEqual(Array(4).fill('replied'))
  expect(summary.simulatedNs / 1e9).toBeCloseTo(seconds, 0)
})

test('V skips a destroyed waiter, and threads end with their process', () => {
  const { notes, trace } = run({}, function* () {
    const gate = yield* CreateSemaphore('gate', 0)
    const threads = []
    for (const name of ['a', 'b', 'c'])
      threads.push(
        yield* Fork(name, function* () {
          yield* P(gate)
          yield* Note(name)
        }),
      )
    yield* Delay(10 * MS)
    yield* Destroy(threads[0]!)
    yield* V(gate)
    yield* Delay(10 * MS)
  })
  expect(notes).toEqual(['b'])
  expect(records(trace, Kind.processDestroyed)).toHaveLength(4)
})

test.each(['reboot', 'slow', 'pause'])(
  'a busy multiprocessor survives %s at any time',
  (action) => {
    for (let time = 0; time < 20 * MS; time += 1.3 * MS) {
      const interventions = [{ time, action, target: 'A' }]
      const { notes } = runPrograms(
        host({ ...sliced(0.4), processors: 2 }),
        { 'A.main': counter(true) },
        { interventions },
      )
      expect(notes).toEqual(['30'])
    }
  },
)
