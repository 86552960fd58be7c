/** A virtual processor runs one job at a time on a host chosen by the run server. */
import type { Arguments, Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  GetTime,
  message,
  NO_PROCESS,
  QueryProcess,
  Result,
  Send,
  Show,
} from '../../../simulation/kernel/api.ts'
import { outcomeOf } from '../../../simulation/trace/send-results.ts'
import { askForJob } from './builder.ts'
import { decodeSheet, sheetBytes } from './order.ts'
import { Request } from './protocol.ts'

/** On a timeout: query the job's status, or return the job at once. */
const IN_DOUBT = ['asks', 'gives-back'] as const

interface PlacementOptions extends Arguments<typeof PROCESSOR_ARGS> {
  /** Retry interval. */
  readonly againNs: number
  readonly asksInDoubt: boolean
}

export function* virtualProcessor(placing: PlacementOptions): Program {
  const sheet = yield* Allocate(placing.sheetBytes)
  let finished = 0
  for (;;) {
    yield* Show('job', '–')
    const file = yield* askForJob(placing.master, finished, sheet)
    if (file === null) return
    yield* Show('job', decodeSheet(sheet.bytes).name)
    const result = yield* runRemotely(placing, sheet, file)
    if (result === Result.failed) yield* Send(placing.master, message(Request.jobFailed, file))
    finished = result === Result.ok ? file : 0
  }
}

/** `ok` or `failed`; any other result returns the job to the master. */
function* runRemotely(placing: PlacementOptions, sheet: Segment, file: number): Step<number> {
  const length = sheetBytes(sheet.bytes)
  const grant = { rights: 'read', start: sheet.start, length } as const
  for (;;) {
    const manager = yield* named(placing, file)
    if (manager === null) return Result.failed
    yield* Emit('jobPlaced', { manager, file })
    const answer = yield* Send(manager, message(Request.runJob, file, '', grant))
    if (answer.message?.code === Result.retry) {
      yield* Emit('noMachine', { file, reason: 'noRoom' })
      yield* Delay(placing.againNs)
      continue
    }
    if (answer.message) return answer.message.code
    const doubtful = outcomeOf(answer.result) === 'maybe-executed'
    const became =
      doubtful && placing.asksInDoubt ? yield* whatBecame(placing, manager, file) : Result.unheardOf
    if (became === Result.ok || became === Result.failed) return became
    yield* Emit('machineGone', { manager, file })
    return became
  }
}

/** Long enough for a reboot. */
const NO_HOST_NS = 60_000_000_000

/** Null if no host is available in time. */
function* named({ runServer, againNs }: PlacementOptions, file: number): Step<Pid | null> {
  for (let since: number | null = null; ;) {
    const { message: answer } = yield* Send(runServer, message(Request.whichHost, file))
    const manager = (answer?.value ?? NO_PROCESS) as Pid
    if (manager !== NO_PROCESS) return manager
    yield* Emit('noMachine', { file, reason: answer ? 'noneKnown' : 'serverSilent' })
    const now = yield* GetTime()
    since ??= now
    if (now - since >= NO_HOST_NS) return null
    yield* Delay(againNs)
  }
}

/** Consecutive failed probes before a host is suspected. */
const SILENCES = 2

/** A timeout may be the network's fault, so ask before rerunning the job. */
function* whatBecame({ againNs }: PlacementOptions, manager: Pid, file: number): Step<number> {
  for (let silent = 0; silent < SILENCES;) {
    const { result } = yield* QueryProcess(manager)
    if (result === 'replied') {
      silent = 0
      const { message: answer } = yield* Send(manager, message(Request.whatBecame, file))
      if (answer && answer.code !== Result.retry) return answer.code
    } else if (result === 'noAnswer') silent++
    else break
    yield* Delay(againNs)
  }
  yield* Emit('hostSuspected', { manager, file })
  return Result.unheardOf
}

const PROCESSOR_ARGS = {
  master: arg.process('the make master'),
  runServer: arg.process('the run server'),
  sheetBytes: arg.number('bytes of a job’s description, at most', 60_064),
  againMs: arg.number('retry interval, ms', 1000),
  inDoubt: arg.oneOf(IN_DOUBT, 'on a timeout: query the job’s status, or return the job', 'asks'),
}

export const virtualProcessorProgram = defineProgram({
  name: 'virtual-processor',
  args: PROCESSOR_ARGS,
  create: (args) =>
    virtualProcessor({
      ...args,
      againNs: Math.max(1, fromMs(args.againMs)),
      asksInDoubt: args.inDoubt === 'asks',
    }),
})
