/** Suspends, resumes and destroys a job. */

import type { Arguments, Pid, Program } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Delay,
  DestroyAll,
  defineProgram,
  Emit,
  fromMs,
  IfLost,
  message,
  Request,
  Resume,
  Send,
  Show,
  Suspend,
  sleepUntil,
} from '../../../simulation/kernel/api.ts'
import { controlJob } from './job-control.ts'
import { keepList, userGroup } from './user-group.ts'

export const RELIABILITY = ['1-reliable', 'all-reliable'] as const

type OperatorOptions = Arguments<typeof OPERATOR_ARGS>

const listOf = ({ members, late, master }: OperatorOptions): Pid[] => [...members, ...late, master]

export function* jobOperator(args: OperatorOptions): Program {
  const { job, master } = args
  const options = { ...args, members: listOf(args) }
  const [suspendAtNs, destroyAtNs] = [fromMs(args.suspendAtMs), fromMs(args.destroyAtMs)]
  yield* IfLost(() => [
    'leaves the job’s other processes as they are',
    'a process group outlives the program that controls it',
  ])
  if (suspendAtNs > 0 && (destroyAtNs === 0 || suspendAtNs < destroyAtNs)) {
    yield* sleepUntil(suspendAtNs)
    yield* controlJob(options, 'all-reliable', 'SUSPEND', Suspend)
    yield* Show('job', 'suspended')
    yield* Delay(fromMs(args.pauseMs))
    yield* controlJob(options, 'all-reliable', 'RESUME', Resume)
    yield* Show('job', 'resumed')
  }
  if (destroyAtNs > 0) yield* sleepUntil(destroyAtNs)
  else {
    const result = yield* Send(master, message(Request.run))
    yield* Show('shortest', result.message ? result.message.value : result.result)
  }
  const answers = yield* controlJob(options, options.sure, 'DESTROY', DestroyAll)
  yield* Emit('jobEnded', { group: job, answers })
  yield* Show('job', 'destroyed')
}

const OPERATOR_ARGS = {
  job: arg.process('the group that is the job'),
  master: arg.process('the master, which reports the result'),
  members: arg.processes('the operator’s list of workers'),
  late: arg.processes('workers that start later'),
  sure: arg.oneOf(
    RELIABILITY,
    'acknowledgements required for Destroy; Suspend and Resume require all',
    '1-reliable',
  ),
  suspendAtMs: arg.number('when it suspends the job, ms; 0 for never', 0),
  pauseMs: arg.number('how long the job is suspended, ms', 50),
  destroyAtMs: arg.number('when it ends the job, ms; 0 for after it', 0),
  deadlineMs: arg.number('time for the kernels’ answers, ms', 30),
  byHand: arg.BY_HAND,
}

export const jobOperatorProgram = defineProgram({
  name: 'job-operator',
  args: OPERATOR_ARGS,
  create: (args) => (args.byHand ? keepList() : jobOperator({ ...args })),
  operations: (args, self) =>
    userGroup(args, {
      members: [self],
      group: args.job,
      operator: { ...args, list: listOf(args), starters: args.running('worker-starter') },
    }),
})
