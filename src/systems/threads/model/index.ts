import type { Arguments, Pid, Program, ProgramDefinition } from '../../../simulation/kernel/api.ts'
import { defineProgram, Emit, GetTime, IfLost } from '../../../simulation/kernel/api.ts'
import { PARALLEL_SUM_ARGS, producerConsumer } from './producer-consumer.ts'
import { blockClient, CLIENT_ARGS, SERVER_ARGS, threadedServer } from './server.ts'
import { treeSum } from './tree-sum.ts'

function* parallelSum(args: Arguments<typeof PARALLEL_SUM_ARGS>, self: Pid): Program {
  yield* IfLost(() => ['loses the partial sum', 'the threads kept their work only in memory'])
  const start = yield* GetTime()
  const sum = yield* args.notation === 'implicit' ? treeSum(args) : producerConsumer(args, self)
  yield* Emit('parallelEnded', { sum, durationUs: Math.round(((yield* GetTime()) - start) / 1000) })
}

export const programs: readonly ProgramDefinition[] = [
  defineProgram({ name: 'threaded-server', create: threadedServer, args: SERVER_ARGS }),
  defineProgram({ name: 'block-client', create: blockClient, args: CLIENT_ARGS }),
  defineProgram({ name: 'parallel-sum', create: parallelSum, args: PARALLEL_SUM_ARGS }),
]
