/** The shell: an ordinary process that asks its terminal server for lines and runs each job as a process group. */

import type { Pid, Program, Step, TypedLine } from '../../../simulation/kernel/api.ts'
import {
  arg,
  ClearEnvironment,
  Delay,
  defineProgram,
  Emit,
  GetTime,
  groupOf,
  MakeEnvironment,
  message,
  NO_PROCESS,
  NS_PER_MS,
  Send,
} from '../../../simulation/kernel/api.ts'
import { jobGroupNumber, SHELL_PROGRAM } from '../../../simulation/trace/terminal.ts'
import { FAULT, INTERRUPTED } from '../records.ts'
import { BUILTINS } from './builtins.ts'
import { COMMANDS } from './commands/index.ts'
import { exitStatusOf } from './faults.ts'
import { failTransaction } from './files/transaction-server.ts'
import { elapsedSince, jobProcesses, jobText, waiterProcess } from './jobs/job.ts'
import { destroyJob, survivalText } from './jobs/kill.ts'
import type { TaskResult } from './jobs/launch.ts'
import { Request } from './protocol.ts'
import { Rpc } from './rpc.ts'
import { display, SESSION_ARGUMENTS, type Session, sessionOf } from './session.ts'
import {
  CommandError,
  errorText,
  isRedirected,
  isSkipped,
  type ParsedJob,
  parseLine,
  type SimpleCommand,
  unsupportedSyntax,
} from './syntax.ts'
import { RunsHere } from './system-calls.ts'

export interface ShellJob {
  readonly leader: Pid
  readonly session: Session
  readonly text: string
  /** How many transactions were open when it started. */
  readonly depth: number
}

const BACKGROUND_JOBS_MAX = 8
const NOT_FOUND = 127
/** Job groups share this well-known number and differ in their upper half, so creating one needs no query. */
const JOB_GROUP = 200

const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^(vim?|nano|emacs|ed|sed)$/, 'edit with echo TEXT >> FILE'],
  [/^(gcc|clang|g\+\+)$/, 'use cc'],
  [/^(ssh|rsh|rlogin|telnet)$/, 'no login is needed: COMMAND @ P3 runs on P3'],
  [/^(less|more)$/, 'use cat, head or tail'],
  [/^(man|info|which)$/, 'try help, or help COMMAND'],
  [/^ping$/, 'hostname @ P3 shows whether P3 answers, and top lists the hosts that do'],
  [/^tree$/, 'use find or ls -R'],
  [/^rollback$/, 'use abort'],
  [/^bg$/, 'jobs cannot be suspended; start one with COMMAND &'],
  [/^(sudo|su|chmod|chown)$/, 'there is one user, and no permissions'],
  [/^(exit|logout)$/, 'the shell runs as long as its workstation'],
]

function notFound(name: string): string {
  if (name.includes('/'))
    return 'cannot execute: cc writes a checksum of its input, not machine code; cat shows it, and help lists what can run'
  const [, advice] = ADVICE.find(([names]) => names.test(name)) ?? []
  return advice ? `command not found; ${advice}` : 'command not found'
}

export class Shell {
  readonly jobs = new Map<number, ShellJob>()
  readonly history: string[] = []
  readonly rpc: Rpc
  readonly session: Session
  readonly home: string
  private lastJobMs = 0
  previousDirectory: string | undefined
  /** `$?` */
  private status = 0

  constructor(rpc: Rpc, session: Session) {
    this.rpc = rpc
    this.session = session
    this.home = session.directory
  }

  *print(line: string): Step {
    yield* display(this.rpc, this.session, `${line}\n`)
  }

  jobNamed(word: string): ShellJob | undefined {
    if (/^%[%+]?$/.test(word)) return [...this.jobs.values()].at(-1)
    return this.jobs.get(Number(word.replace(/^%/, '')))
  }

  *runLine(line: string): Step<number> {
    if (line.trim() !== '') this.history.push(line)
    const parse = (): ParsedJob[] => parseLine(line, { home: this.home, status: this.status })
    let count: number
    try {
      count = parse().length
    } catch (error) {
      yield* this.print(`sh: ${errorText(error)}`)
      this.status = 2
      return 2
    }
    let status = 0
    for (let i = 0; i < count; i++) {
      // Parsed again, because the job before it has changed `$?`.
      const job = parse()[i] as ParsedJob
      if (status === INTERRUPTED || isSkipped(job, status)) continue
      this.session.job = groupOf(jobGroupNumber(this.session.command, i), JOB_GROUP)
      yield* this.forgetFinishedJobs()
      try {
        status = yield* this.runJob(job)
      } catch (error) {
        yield* this.print(`${job.stages[0]?.words[0]}: ${errorText(error)}`)
        status = exitStatusOf(error)
        if (status === FAULT) yield* failTransaction(this.rpc, this.session)
      }
      this.status = status
    }
    return status
  }

  private *forgetFinishedJobs(): Step {
    for (const [number, { leader }] of this.jobs) {
      if (yield* RunsHere(leader)) continue
      this.jobs.delete(number)
      yield* ClearEnvironment(leader)
    }
  }

  private *runJob(job: ParsedJob): Step<number> {
    for (const stage of job.stages) {
      if (stage.words[1] === '--help' && stage.words[0] !== 'echo') stage.words.unshift('help')
      const [name = '', ...args] = stage.words
      const builtin = BUILTINS.get(name)
      if (builtin) {
        if (job.stages.length > 1 || job.isBackground || stage.host || isRedirected(stage))
          throw unsupportedSyntax('|, &, @ or a redirection with a built-in command')
        const startNs = yield* GetTime()
        const status = yield* builtin(this, args, stage)
        if (job.isTimed) yield* display(this.rpc, this.session, yield* elapsedSince(startNs))
        return status ?? 0
      }
      if (!COMMANDS.has(name)) {
        yield* this.print(`${name}: ${notFound(name)}`)
        return NOT_FOUND
      }
      if (name === 'migrate') this.resolveMigration(stage)
    }
    return yield* this.start(job)
  }

  /** `*` and `@ HOST` name the destination here, and only this shell knows its job numbers. */
  private resolveMigration(stage: SimpleCommand): void {
    const job = this.jobNamed(stage.words[1] ?? '')
    if (job) stage.namedJob = job.session.job
    if (stage.host) stage.words.push(stage.host)
    stage.host = ''
    stage.patterns = {}
  }

  private *start(parsed: ParsedJob): Step<number> {
    const { session, jobs } = this
    if (session.namesHosts && parsed.stages.some(({ host }) => host === '*'))
      throw new CommandError('name a host after @')
    if (parsed.isBackground && jobs.size === BACKGROUND_JOBS_MAX)
      throw new CommandError(`at most ${BACKGROUND_JOBS_MAX} background jobs`)
    const number = Math.max(0, ...jobs.keys()) + 1
    this.lastJobMs = Math.max(this.lastJobMs + 1, Math.floor((yield* GetTime()) / NS_PER_MS))
    const own: Session = { ...JSON.parse(JSON.stringify(session)), program: String(this.lastJobMs) }
    const leader = yield* MakeEnvironment(jobProcesses(parsed, own, number))
    if (leader === NO_PROCESS) throw new CommandError('cannot start: too many processes')
    const job = {
      leader,
      session: own,
      text: jobText(parsed),
      depth: session.transactions.length,
    }
    if (!parsed.isBackground) return yield* this.waitFor(leader, own)
    jobs.set(number, job)
    yield* this.print(`[${number}] ${job.text}`)
    // Lets the job get under way, so that a ps or kill typed ahead finds it.
    yield* Delay(100 * NS_PER_MS)
    return 0
  }

  *waitForBackground(job: Pid): Step<number> {
    const leader = yield* MakeEnvironment([waiterProcess(job, this.session)])
    if (leader === NO_PROCESS) throw new CommandError('too many processes')
    return yield* this.waitFor(leader)
  }

  *waitFor(leader: Pid, job?: Session, how = ''): Step<number> {
    yield* Send(this.session.terminal, message(Request.foreground, leader))
    const result = yield* this.rpc.call<TaskResult>(leader, Request.waitForEnd, how, {
      replyBytes: 320,
    })
    if (result.ok) {
      if (!this.session.namesHosts) this.session.volumes = result.body.volumes
      return result.body.status
    }
    if (job) {
      const silent = yield* destroyJob(this.rpc, job)
      if (silent.length > 0) yield* this.print(`sh: ${survivalText(silent)}`)
    }
    yield* ClearEnvironment(leader)
    return INTERRUPTED
  }
}

function* runShell(session: Session, keepsHints: boolean, reportsErrors: boolean): Program {
  const rpc = yield* Rpc.open()
  const shell = new Shell(rpc, session)
  for (;;) {
    yield* Emit('promptShown', { depth: session.transactions.length, directory: session.directory })
    const line = yield* rpc.call<TypedLine>(session.terminal, Request.getLine, '', {
      replyBytes: 2048,
    })
    if (!line.ok) return
    const { command, text } = line.body
    session.command = command
    if (!keepsHints) for (const volume of session.volumes) volume.hints = []
    yield* Emit('commandBegun', { command, line: text })
    let status = yield* shell.runLine(text)
    while (status !== 0 && !reportsErrors) {
      yield* Delay(1000 * NS_PER_MS)
      status = yield* shell.runLine(text)
    }
    yield* Emit('commandEnded', { command, status })
  }
}

export const shellProgram = defineProgram({
  name: SHELL_PROGRAM,
  args: {
    ...SESSION_ARGUMENTS,
    hints: arg.flag('whether server locations are cached between commands', 'on'),
    onError: arg.oneOf(
      ['report', 'retry'],
      'whether a failed command ends, or is retried forever',
      'report',
    ),
  },
  *create(args) {
    const keepsHints = args.hints && args.naming !== 'network'
    yield* runShell(yield* sessionOf(args), keepsHints, args.onError === 'report')
  },
})
