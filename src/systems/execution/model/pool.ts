/** Job queues, workers, and users with Poisson arrivals and exponential service times. */
import type {
  Arguments,
  Ground,
  Message,
  Pid,
  Program,
  Step,
} from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  computeInTurns,
  count,
  Delay,
  defineProgram,
  Emit,
  exponential,
  GetTime,
  IfLost,
  LONG_TURN_NS,
  machineOf,
  message,
  NO_PROCESS,
  Random,
  Receive,
  Reply,
  Result,
  Send,
} from '../../../simulation/kernel/api.ts'
import { JobRefusal, jobNumber, programOf } from '../records.ts'
import { returnResult } from './job-results.ts'
import { beside } from './machine-owner.ts'
import { MEMORY_ARGS, memoryArgs, ProcessorMemory, releaseJob, takeIn } from './processor-memory.ts'
import { Request } from './protocol.ts'
import { needsText } from './run-server/load-report.ts'

const NO_JOB = 0
/** V loads 100 KB in 330 ms (recalled from Theimer, Lantz and Cheriton 1985). */
const LOAD_NS_PER_KB = 3_300_000

/** A FIFO queue. A single processor's queue also manages its memory and admits jobs as they fit. */
export function* jobQueue(
  holds: boolean,
  memory: ProcessorMemory | null,
  wakesWorkers = false,
): Program {
  const waiting: Message[] = []
  const free: Pid[] = []
  const arrivals = new Map<Message, Ground>()
  let running = 0
  /** How many queued jobs have been admitted. */
  let inMemory = 0
  const load = () => waiting.length + running
  yield* IfLost(() => load() > 0 && ['loses its queue of jobs', 'jobs exist only in memory'])
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.start) {
      if (memory) yield* Emit('programStarted', { program: Number(request.text), load: load() })
      waiting.push(request)
      yield* Emit('jobQueued', { job: Number(request.text), queued: waiting.length })
      const ahead = running + waiting.length - 1
      arrivals.set(
        request,
        yield* Because(
          `${memory && ahead === 0 ? 'accepts' : 'queues'} a job from ${machineOf(from)}`,
          memory
            ? `it has ${ahead > 0 ? count(ahead, 'job') : 'no job'} ahead of this one`
            : 'all jobs wait in one queue for whichever processor is free first',
        ),
      )
      yield* Reply(message(Result.ok), from)
      // A waiting worker may have crashed since it asked, so only a fresh request gets the job.
      if (wakesWorkers)
        for (const worker of free.splice(0)) yield* Reply(message(Request.jobAvailable), worker)
    } else if (request.code === Request.status) {
      yield* Reply(message(Result.ok, load(), memory?.told()), from)
    } else {
      if (request.value !== NO_JOB) {
        // After a restart, a worker may report a job that this queue never dispatched.
        const isOurs = running > 0
        running = Math.max(0, running - 1)
        if (memory) yield* Emit('programEnded', { program: request.value, load: load() })
        if (memory && isOurs) yield* releaseJob(memory, request.value)
      }
      if (holds || waiting.length > 0) free.push(from)
      else yield* Reply(message(Result.retry), from)
    }
    if (memory) inMemory += yield* admit(memory, waiting, inMemory)
    while ((memory ? inMemory : waiting.length) > 0 && free.length > 0) {
      running++
      if (memory) inMemory--
      const job = waiting.shift() as Message
      const worker = free.shift() as Pid
      yield* Emit('jobDispatched', { worker, job: Number(job.text) })
      yield* Because(
        memory ? 'starts a job' : `hands a job to ${machineOf(worker)}`,
        'a free processor takes the first job in the queue',
      ).restsOn(arrivals.get(job))
      arrivals.delete(job)
      yield* Reply(handedOut(job, memory), worker)
    }
  }
}

/** Admits jobs in order while they fit; returns how many. */
function* admit(
  memory: ProcessorMemory,
  waiting: readonly Message[],
  inMemory: number,
): Step<number> {
  let taken = 0
  for (const { text } of waiting.slice(inMemory)) {
    if (!memory.hasRoom(programOf(Number(text)))) break
    yield* takeIn(memory, Number(text))
    taken++
  }
  return taken
}

/** The job, and how much of its program must be loaded first. */
function handedOut(job: Message, memory: ProcessorMemory | null): Message {
  if (!memory) return job
  const missing = memory.missingKB(programOf(Number(job.text)))
  return message(job.code, job.value, `${job.text} ${missing}`)
}

/** Requests, loads and runs jobs. With a shared queue, it also manages the processor's memory. */
export function* jobWorker(
  queue: Pid,
  againNs: number,
  memory: ProcessorMemory | null,
  receivers: readonly Pid[],
): Program {
  let done = NO_JOB
  let isBusy = false
  yield* IfLost(() => isBusy && memory !== null && ['loses its job', 'jobs exist only in memory'])
  for (;;) {
    yield* Emit('processorFree', {})
    const { result, message: job } = yield* Send(queue, message(Request.finished, done))
    done = NO_JOB
    if (job?.code === Request.jobAvailable) continue
    // The queue's host may reboot.
    if (result !== 'replied' || !job || job.code === Result.retry) {
      yield* Delay(againNs)
      continue
    }
    const [number = NO_JOB, missing = 0] = job.text.split(' ').map(Number)
    if (memory) {
      yield* Emit('programStarted', { program: number, load: 0 })
      yield* takeIn(memory, number)
    }
    yield* Emit('jobStarted', { job: number })
    isBusy = true
    yield* load(programOf(number), memory?.missingKB(programOf(number)) ?? missing)
    yield* computeInTurns(job.value * 1e6, LONG_TURN_NS)
    yield* Emit('jobFinished', { job: number })
    isBusy = false
    yield* returnResult(receivers, number)
    if (memory) {
      yield* Emit('programEnded', { program: number, load: 0 })
      yield* releaseJob(memory, number)
    }
    done = number
  }
}

/** Loading is modelled as a delay. */
function* load(program: number, missingKB: number): Program {
  if (missingKB === 0) return
  yield* Delay(missingKB * LOAD_NS_PER_KB)
  yield* Emit('textLoaded', { program, sizeKB: missingKB })
}

interface PoolUser {
  /** Index among the users. */
  readonly place: number
  /** A queue, or the run server. */
  readonly queue: Pid
  readonly asked: boolean
  readonly usesSharedQueue: boolean
  /** Why a job goes where it does. */
  readonly placement: string
  readonly gapNs: number
  readonly jobNs: number
  /** Time of the burst in which every user submits a job; 0 for none. */
  readonly togetherNs: number
  readonly unsure: 'told' | 'elsewhere'
  /** Includes the program text. */
  readonly neededKB: number
}
const TRIES = 3

/** Uses the process's own random stream, so every policy gets the same jobs. */
function* drawn(meanNs: number): Step<number> {
  return Math.max(1, Math.round(exponential(yield* Random(0x100000000), meanNs)))
}

export function* poolUser(user: PoolUser): Program {
  let dueNs = yield* drawn(user.gapNs)
  let togetherNs = user.togetherNs
  yield* IfLost(() => ['stops submitting jobs', 'its user’s session is gone'])
  for (let n = 1; ; n++) {
    const now = yield* GetTime()
    const extra = togetherNs > 0 && togetherNs < dueNs
    yield* Delay(Math.max(0, (extra ? togetherNs : dueNs) - now))
    if (extra) togetherNs = 0
    else dueNs += yield* drawn(user.gapNs)
    const durationMs = Math.max(1, Math.round((yield* drawn(user.jobNs)) / 1e6))
    yield* submit(user, n, durationMs)
  }
}

function* submit(user: PoolUser, turn: number, durationMs: number): Step<undefined> {
  const job = jobNumber(user.place + 1, turn)
  yield* Emit('jobSubmitted', { job, durationMs })
  const why = yield* refusal(user, job, durationMs)
  if (why !== null) yield* Emit('jobRefused', { job, reason: why })
}

/** Null if the job was accepted. */
function* refusal(user: PoolUser, job: number, millis: number): Step<JobRefusal | null> {
  let why: JobRefusal = JobRefusal.processorSilent
  for (let n = 0; n < TRIES; n++) {
    const queue = yield* whichQueue(user, programOf(job))
    if (typeof queue === 'object') return queue.why
    yield* Because(`submits a job to ${machineOf(queue)}`, user.placement)
    const answer = yield* Send(queue, message(Request.start, millis, String(job)))
    if (answer.message?.code === Result.ok) return null
    why = user.usesSharedQueue ? JobRefusal.queueSilent : JobRefusal.processorSilent
    if (user.unsure === 'told') return why
  }
  return why
}

function* whichQueue(
  { queue, asked, neededKB }: PoolUser,
  program: number,
): Step<Pid | { readonly why: JobRefusal }> {
  if (!asked) return queue
  const needs = needsText({ neededKB, program })
  const answer = yield* Send(queue, message(Request.whichHost, 0, needs))
  if (!answer.message) return { why: JobRefusal.serverSilent }
  const named = answer.message.value as Pid
  return named === NO_PROCESS ? { why: JobRefusal.noneNamed } : named
}

export const jobQueueProgram = defineProgram({
  name: 'job-queue',
  args: {
    free: arg.oneOf(['waits', 'asks-again'], 'whether an idle worker blocks or polls', 'waits'),
    dispatch: arg.oneOf(
      ['pull', 'push'],
      'whether a shared queue wakes waiting workers, or sends the job to one that may have crashed',
      'pull',
    ),
    serves: arg.oneOf(['one', 'many'], 'whether it serves one processor or many', 'one'),
    ...MEMORY_ARGS,
  },
  create: (args) =>
    jobQueue(
      args.free === 'waits',
      args.serves === 'one' ? new ProcessorMemory(memoryArgs(args)) : null,
      args.serves === 'many' && args.dispatch === 'pull',
    ),
})

export const jobWorkerProgram = defineProgram({
  name: 'job-worker',
  args: {
    queues: arg.processes('per-host queues'),
    central: arg.process('the shared queue'),
    order: arg.oneOf(['own', 'central'], 'which queue it serves'),
    againSeconds: arg.number('retry interval, s', 5),
    receivers: arg.processes('the process that takes each user’s results, or none', ''),
    ...MEMORY_ARGS,
  },
  create: (args, self) =>
    jobWorker(
      args.order === 'central' ? args.central : (beside(self, args.queues)[0] as Pid),
      Math.round(args.againSeconds * 1e9),
      args.order === 'own' ? null : new ProcessorMemory(memoryArgs(args)),
      args.receivers,
    ),
})

const USER_ARGS = {
  users: arg.processes('all users'),
  compute: arg.oneOf(['workstation', 'pool'], 'where its jobs run'),
  processors: arg.oneOf(['private', 'pooled', 'one-queue'], 'how the other processors are shared'),
  own: arg.processes('queues of workstations'),
  pool: arg.processes('queues of processors'),
  server: arg.process('the run server'),
  central: arg.process('the shared queue'),
  jobsPerMinute: arg.number('mean arrival rate per user, jobs/min'),
  jobSeconds: arg.number('mean service time, s'),
  togetherSeconds: arg.number('time of a burst from all users, s; 0: none', 0),
  unsure: arg.oneOf(['told', 'elsewhere'], 'on a start timeout: report it, or resubmit', 'told'),
  jobKB: MEMORY_ARGS.jobKB,
  textKB: MEMORY_ARGS.textKB,
  byHand: arg.BY_HAND,
}

const PLACEMENTS = {
  workstation: 'a job runs on its user’s workstation, even if other machines are idle',
  private: 'a job goes to its user’s private processor, even if others are idle',
  pooled: 'the run server has recommended that processor',
  'one-queue': 'all processors take their jobs from one queue',
}

function userOf(args: Arguments<typeof USER_ARGS>, self: Pid): PoolUser {
  const place = args.users.indexOf(self)
  const shared = args.processors
  const where = args.compute === 'workstation' ? 'workstation' : shared
  const pool = args.pool
  const queues: Readonly<Record<string, () => Pid>> = {
    workstation: () => beside(self, args.own)[0] as Pid,
    private: () => pool[place % pool.length] as Pid,
    pooled: () => args.server,
    'one-queue': () => args.central,
  }
  return {
    place,
    queue: (queues[where] as () => Pid)(),
    asked: where === 'pooled',
    usesSharedQueue: where === 'one-queue',
    placement: PLACEMENTS[where],
    gapNs: 60e9 / args.jobsPerMinute,
    jobNs: args.jobSeconds * 1e9,
    togetherNs: args.togetherSeconds * 1e9,
    unsure: args.unsure,
    neededKB: args.jobKB + args.textKB,
  }
}

/** Beside the workload, the jobs that a user asks for are numbered above any that it can reach. */
const ASKED_JOBS_FROM = 9000
/** The run server knows no processor before its first poll, so an earlier call waits until this time. */
const FIRST_POLL_NS = 200_000_000

export const poolUserProgram = defineProgram({
  name: 'pool-user',
  args: USER_ARGS,
  *create(args, self) {
    if (!args.byHand) yield* poolUser(userOf(args, self))
  },
  operations(args, self) {
    // The count outlasts a crash of the workstation, as its jobs do.
    let turn = args.byHand ? 0 : ASKED_JOBS_FROM
    const seconds = {
      name: 'seconds',
      usual: String(Math.ceil(args.jobSeconds)),
      range: [1, 120],
    } as const
    return {
      offers: [{ name: 'submit', label: 'Submit a job', args: [seconds] }],
      isDescribed: true,
      start: () =>
        function* (call) {
          const user = userOf(args, self)
          const now = yield* GetTime()
          if (user.asked && now < FIRST_POLL_NS) yield* Delay(FIRST_POLL_NS - now)
          return yield* submit(user, ++turn, Number(call.args[0]) * 1000)
        },
    }
  },
})
