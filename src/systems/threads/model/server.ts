/** A block server whose worker threads share a request queue and a cache table. */

import type { Arguments, Pid, Program, Step, Words } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  CreateSemaphore,
  Delay,
  DiskRead,
  Emit,
  Executed,
  Fork,
  IfLost,
  Join,
  message,
  Receive,
  Reply,
  Request,
  Result,
  Send,
  V,
} from '../../../simulation/kernel/api.ts'
import { acquire, work } from './activity.ts'

export const SERVER_ARGS = {
  threads: arg.number('worker threads', 4),
  disks: arg.number('disks over which blocks are striped', 1),
  cpuMs: arg.number('processor time per cache miss', 2),
  semaphores: arg.flag('whether a semaphore guards the cache', 'on'),
  forgetAt: arg.number('the update after which V is omitted; 0 for none', 0),
  slowMs: arg.number('extra I/O wait of the first request', 0),
}

export const CLIENT_ARGS = {
  server: arg.process('the server'),
  clients: arg.processes('all clients; each reads different blocks'),
  requests: arg.number('blocks to read', 4),
  passes: arg.number('times to read them', 1),
}

const keepsMutex = (how: string): Words => [
  'keeps the mutex locked',
  `a thread has ${how} without calling V`,
]
const SLOTS = 64
/** Share of a request's processor time that goes into the cache update. */
const UPDATE_SHARE = 0.75

export function* threadedServer(args: Arguments<typeof SERVER_ARGS>, self: Pid): Program {
  const cpuMs = args.cpuMs
  const mutex = args.semaphores ? yield* CreateSemaphore('mutex', 1) : null
  const table: number[] = []
  const filled = new Set<number>()
  let nextSlot = 0
  let updates = 0
  let requests = 0
  let holder: Pid | undefined

  function* insert(block: number, thread: Pid): Program {
    if (mutex) yield* acquire(mutex)
    if (mutex) holder = thread
    yield* Emit('sectionEntered', { owner: self })
    const slot = nextSlot
    yield* Emit('slotChosen', { slot })
    yield* work('update', cpuMs * UPDATE_SHARE)
    const rival = filled.has(slot) ? table[slot % SLOTS] : undefined
    filled.add(slot)
    table[slot % SLOTS] = block
    nextSlot = slot + 1
    yield* Emit('slotFilled', { slot, block })
    if (rival !== undefined)
      yield* Because(
        `overwrites b${rival}`,
        `no semaphore kept two threads from picking slot ${slot}`,
      )
    yield* Emit('sectionLeft', { owner: self })
    if (!mutex) return
    holder = undefined
    if (++updates === args.forgetAt) {
      yield* Emit('releaseOmitted', {})
      return void (yield* Because(...keepsMutex('left its critical section')))
    }
    yield* Emit('mutexReleased', {})
    yield* V(mutex)
  }

  function* fetchBlock(block: number, thread: Pid): Step<boolean> {
    const disk = ((block - 1) % args.disks) + 1
    yield* Emit('threadActivity', { activity: 'waiting', label: `disk ${disk}` })
    if (++requests === 1 && args.slowMs > 0) yield* Delay(args.slowMs * 1e6)
    if ((yield* DiskRead(block, disk)).status !== 'good') return false
    yield* insert(block, thread)
    return true
  }

  function* worker(thread: Pid): Program {
    yield* IfLost((isCrash) => !isCrash && holder === thread && keepsMutex('died'))
    for (;;) {
      const {
        from,
        message: { value: block },
      } = yield* Receive()
      yield* work('look up', cpuMs * (1 - UPDATE_SHARE))
      const found = table.includes(block) || (yield* fetchBlock(block, thread))
      if (found) yield* Executed(from)
      else yield* Because('reports an error', `it cannot read b${block} from its disk`)
      yield* Reply(message(found ? Result.ok : Result.unreadable, block), from)
    }
  }

  const workers: Pid[] = []
  for (let i = 0; i < args.threads; i++) workers.push(yield* Fork('thread', worker))
  for (const thread of workers) yield* Join(thread)
}

export function* blockClient(args: Arguments<typeof CLIENT_ARGS>, self: Pid): Program {
  const clients = args.clients
  const number = clients.indexOf(self) + 1
  yield* Delay(number * 500_000)
  for (let pass = 0; pass < args.passes; pass++)
    for (let i = 0; i < args.requests; i++)
      yield* Send(args.server, message(Request.read, number + i * clients.length))
}
