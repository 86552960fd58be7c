/** Three ways to synchronize one bounded buffer. */
import type { Pid, Program, Semaphore, Step } from '../../../simulation/kernel/api.ts'
import { CreateSemaphore, Emit, Fork, V } from '../../../simulation/kernel/api.ts'
import { acquire } from './activity.ts'

export type Operation = 'put' | 'take'

export interface Caller {
  readonly pid: Pid
  /** A private semaphore to sleep on. */
  readonly wakeUp: Semaphore
}

export interface Guards {
  readonly slots: number
  allows(operation: Operation): boolean
}

/** Runs `body` under mutual exclusion once the buffer allows the operation. */
export type Synchronizer = (caller: Caller, operation: Operation, body: () => Program) => Program

const OPPOSITE = { put: 'take', take: 'put' } as const

function* wake({ pid, wakeUp }: Caller, how: string): Program {
  yield* Emit('threadSignalled', { recipient: pid, method: how })
  yield* V(wakeUp)
}

/** Algol 68: two semaphores count the free slots and the items. */
export function* semaphores({ slots }: Guards): Step<Synchronizer> {
  const mutex = yield* CreateSemaphore('mutex', 1)
  const counts = {
    put: yield* CreateSemaphore('slots', slots),
    take: yield* CreateSemaphore('items', 0),
  }
  return function* (_, operation, body) {
    yield* acquire(counts[operation])
    yield* acquire(mutex)
    yield* body()
    yield* V(mutex)
    yield* V(counts[OPPOSITE[operation]])
  }
}

/** Modula-2+: a signalled thread competes for the lock again (Mesa semantics). */
export function* monitor(
  buffer: Guards,
  { rechecks, signals, locks }: Readonly<Record<'rechecks' | 'signals' | 'locks', boolean>>,
): Step<Synchronizer> {
  const lock = yield* CreateSemaphore('lock', locks ? 1 : 2)
  const conditions: Record<Operation, Caller[]> = { put: [], take: [] }
  return function* (caller, operation, body) {
    yield* acquire(lock, 'needs lock')
    while (!buffer.allows(operation)) {
      conditions[operation].push(caller)
      yield* V(lock)
      yield* acquire(caller.wakeUp, operation === 'put' ? 'Wait(nonFull)' : 'Wait(nonEmpty)')
      yield* acquire(lock, 'needs lock')
      if (!rechecks) break
    }
    yield* body()
    const waiter = conditions[OPPOSITE[operation]].shift()
    if (waiter && signals) yield* wake(waiter, 'Signal')
    yield* V(lock)
  }
}

/** Ada: a task owns the buffer, and its selective wait accepts the oldest call whose guard is open. */
export function* rendezvous(buffer: Guards): Step<Synchronizer> {
  const calls: { caller: Caller; operation: Operation; body: () => Program }[] = []
  const wakeUp = yield* CreateSemaphore('calls', 0)
  const pid = yield* Fork('task', function* () {
    for (;;) {
      const call = calls.find(({ operation }) => buffer.allows(operation))
      if (!call) {
        yield* acquire(wakeUp, 'select')
        continue
      }
      calls.splice(calls.indexOf(call), 1)
      yield* call.body()
      yield* wake(call.caller, 'return')
    }
  })
  return function* (caller, operation, body) {
    calls.push({ caller, operation, body })
    yield* wake({ pid, wakeUp }, `call ${operation}`)
    yield* acquire(caller.wakeUp, 'entry call')
  }
}
