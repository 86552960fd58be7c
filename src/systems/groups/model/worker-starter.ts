/** Puts its machine's worker into a job for the operator. It is no member itself, and so outlives the job. */
import type { Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  defineProgram,
  JoinGroup,
  logicalHostOf,
  message,
  Receive,
  ReplaceProcess,
  Reply,
  Result,
} from '../../../simulation/kernel/api.ts'
import { standBy } from './user-group.ts'

const NEW_WORKER = 'new-worker'

function* workerStarter(job: Pid, worker: Pid): Program {
  for (;;) {
    const { from } = yield* Receive()
    if (yield* ReplaceProcess(NEW_WORKER, worker, () => standBy(job)))
      yield* Because('starts a new worker', 'its last one has been destroyed')
    yield* JoinGroup(job, worker)
    yield* Reply(message(Result.ok), from)
  }
}

export const workerStarterProgram = defineProgram({
  name: 'worker-starter',
  guests: [NEW_WORKER],
  args: {
    group: arg.process('the group that is the job'),
    workers: arg.processes('the workers of all machines'),
  },
  create: ({ group, workers }, self) =>
    workerStarter(
      group,
      workers.find((each) => logicalHostOf(each) === logicalHostOf(self)) as Pid,
    ),
})
