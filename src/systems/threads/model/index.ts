import type { Arguments, Pid, Program, ProgramDefinition } from '../../../kernel/api.ts'
import { Emit, GetTime } from '../../../kernel/api.ts'
import { Kind } from '../../../trace/kinds.ts'
import { producerConsumer } from './producer-consumer.ts'
import { blockClient, threadedServer } from './server.ts'
import { treeSum } from './tree-sum.ts'

function* parallelSum(args: Arguments, self: Pid): Program {
  const start = yield* GetTime()
  const sum = yield* args.word('notation') === 'implicit'
    ? treeSum(args)
    : producerConsumer(args, self)
  yield* Emit(Kind.parallelEnded, null, sum, Math.round(((yield* GetTime()) - start) / 1000))
}

export const programs: readonly ProgramDefinition[] = [
  {
    name: 'threaded-server',
    create: threadedServer,
    args: {
      threads: { type: 'number', default: 4, says: 'worker threads' },
      disks: { type: 'number', default: 1, says: 'disks over which blocks are striped' },
      cpuMs: { type: 'number', default: 2, says: 'processor time per cache miss' },
      semaphores: {
        type: 'word',
        words: ['on', 'off'],
        default: 'on',
        says: 'whether a semaphore guards the cache',
      },
      forgetAt: {
        type: 'number',
        default: 0,
        says: 'the update after which V is omitted; 0 for none',
      },
      slowMs: { type: 'number', default: 0, says: 'extra I/O wait of the first request' },
    },
  },
  {
    name: 'block-client',
    create: blockClient,
    args: {
      server: { type: 'process', says: 'the server' },
      clients: { type: 'processes', says: 'all clients; each reads different blocks' },
      requests: { type: 'number', default: 4, says: 'blocks to read' },
      passes: { type: 'number', default: 1, says: 'times to read them' },
    },
  },
  {
    name: 'parallel-sum',
    create: parallelSum,
    args: {
      notation: {
        type: 'word',
        words: ['modula', 'algol68', 'ada', 'implicit'],
        says: 'how threads synchronize',
      },
      waitingTest: {
        type: 'word',
        words: ['while', 'if'],
        default: 'while',
        says: 'whether a woken thread tests its condition again',
      },
      signal: {
        type: 'word',
        words: ['on', 'off'],
        default: 'on',
        says: 'whether the monitor wakes waiters',
      },
      lock: {
        type: 'word',
        words: ['on', 'off'],
        default: 'on',
        says: 'whether the monitor admits one thread at a time',
      },
      capacity: { type: 'number', default: 2, says: 'buffer slots' },
      producers: { type: 'number', default: 1, says: 'producer threads' },
      consumers: { type: 'number', default: 2, says: 'consumer threads' },
      items: { type: 'number', default: 6, says: 'items to produce' },
      staggerMs: { type: 'number', default: 5, says: 'interval between the consumers’ starts' },
      grain: { type: 'number', default: 32, says: 'largest sum that is evaluated sequentially' },
    },
  },
]
