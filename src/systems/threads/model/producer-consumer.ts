/** Producers pass the numbers from 1 up through a bounded buffer, and consumers add them up. */

import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  CreateSemaphore,
  Delay,
  Emit,
  Fork,
  Join,
  Random,
  V,
} from '../../../simulation/kernel/api.ts'
import { acquire, work } from './activity.ts'
import {
  type Caller,
  type Guards,
  monitor,
  rendezvous,
  type Synchronizer,
  semaphores,
} from './notations.ts'

export const PARALLEL_SUM_ARGS = {
  notation: arg.oneOf(['modula', 'algol68', 'ada', 'implicit'], 'how threads synchronize'),
  waitingTest: arg.oneOf(
    ['while', 'if'],
    'whether a woken thread tests its condition again',
    'while',
  ),
  signal: arg.flag('whether the monitor wakes waiters', 'on'),
  lock: arg.flag('whether the monitor admits one thread at a time', 'on'),
  capacity: arg.number('buffer slots', 2),
  producers: arg.number('producer threads', 1),
  consumers: arg.number('consumer threads', 2),
  items: arg.number('items to produce', 6),
  staggerMs: arg.number('interval between the consumers’ starts', 5),
  grain: arg.number('largest sum that is evaluated sequentially', 32),
}

const PRODUCE_MS = 4
const ACCESS_MS = 2
const CONSUME_MS = 30

function synchronizer(
  args: Arguments<typeof PARALLEL_SUM_ARGS>,
  guards: Guards,
): Step<Synchronizer> {
  if (args.notation === 'ada') return rendezvous(guards)
  if (args.notation === 'algol68') return semaphores(guards)
  return monitor(guards, {
    rechecks: args.waitingTest === 'while',
    signals: args.signal,
    locks: args.lock,
  })
}

export function* producerConsumer(
  args: Arguments<typeof PARALLEL_SUM_ARGS>,
  self: Pid,
): Step<number> {
  const [items, capacity] = [args.items, args.capacity]
  // Capacity 0 is a handover: one slot, whose producer waits until the item is taken.
  const slots = Math.max(1, capacity)
  const queue: { value: number; producer: Caller }[] = []
  const synchronized = yield* synchronizer(args, {
    slots,
    allows: (operation) => (operation === 'put' ? queue.length < slots : queue.length > 0),
  })
  let [produced, claimed, sum] = [0, 0, 0]

  function* put(value: number, producer: Caller): Program {
    yield* Emit('sectionEntered', { owner: self })
    yield* work('put', ACCESS_MS)
    queue.push({ value, producer })
    yield* Emit('itemCount', { items: queue.length, capacity: slots })
    yield* Emit('itemPut', { owner: self, item: value })
    yield* Emit('sectionLeft', { owner: self })
  }
  function* take(): Program {
    yield* Emit('sectionEntered', { owner: self })
    yield* work('take', ACCESS_MS)
    yield* Emit('itemCount', { items: queue.length - 1, capacity: slots })
    const item = queue.shift()
    sum += item?.value ?? 0
    yield* Emit('itemTaken', { owner: self, item: item?.value ?? 0 })
    if (!item)
      yield* Because(
        'takes from an empty buffer',
        args.lock
          ? 'a woken consumer does not test the buffer again'
          : 'without a lock, another consumer can take the item first',
      )
    yield* Emit('sectionLeft', { owner: self })
    if (item && capacity === 0) yield* V(item.producer.wakeUp)
  }
  function* produce(pid: Pid): Program {
    const caller = { pid, wakeUp: yield* CreateSemaphore('wake-up', 0) }
    while (produced < items) {
      const value = ++produced
      yield* work('produce', PRODUCE_MS)
      yield* synchronized(caller, 'put', () => put(value, caller))
      if (capacity === 0) yield* acquire(caller.wakeUp, 'handover')
    }
  }
  function* consume(pid: Pid, index: number): Program {
    const caller = { pid, wakeUp: yield* CreateSemaphore('wake-up', 0) }
    yield* Delay(Math.round(index * args.staggerMs * 1e6))
    while (claimed++ < items) {
      yield* synchronized(caller, 'take', take)
      yield* work('consume', CONSUME_MS + (yield* Random(4)))
    }
  }

  yield* Emit('parallelBegun', { items, sequentialUs: 0 })
  const threads: Pid[] = []
  for (let i = 0; i < args.producers; i++) threads.push(yield* Fork('producer', produce))
  for (let i = 0; i < args.consumers; i++)
    threads.push(yield* Fork('consumer', (pid) => consume(pid, i)))
  for (const thread of threads) yield* Join(thread)
  return sum
}
