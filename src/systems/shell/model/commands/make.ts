/** Parallel make: the make service plans the build, and worker processes run each recipe on a pool processor. */

import type { GuestProcess, Pid, Program, Step } from '../../../../simulation/kernel/api.ts'
import { Because, Destroy } from '../../../../simulation/kernel/api.ts'
import { Board } from '../../../make/model/board.ts'
import type { RecipeCommand } from '../../../make/model/project-graph.ts'
import { FAULT, Rule } from '../../records.ts'
import { exitStatusOf, SystemFault } from '../faults.ts'
import { atomically } from '../files/file-system.ts'
import { HostLost, runTask, type TaskResult } from '../jobs/launch.ts'
import { guestProcess } from '../jobs/migration.ts'
import { Request } from '../protocol.ts'
import { type Incoming, Rpc, replyOk } from '../rpc.ts'
import { childSession, display, joinJob, type Session } from '../session.ts'
import {
  CommandError,
  errorText,
  isRedirected,
  isSkipped,
  parseLine,
  parseOptions,
  type SimpleCommand,
  unsupportedSyntax,
} from '../syntax.ts'
import type { Command, Io } from './io.ts'
import { Plan } from './make-plan.ts'

const JOBS_DEFAULT = 4
const JOBS_MAX = 64
const ATTEMPTS = 4
const LOST = -1

/** The command at which a recipe line goes on, and the status of the one before. A retry skips what has run. */
interface Progress {
  next: number
  status: number
}

interface Recipe {
  readonly progress: Progress
  readonly session: Session
  readonly line: string
  readonly isRetry: boolean
  readonly parent?: Pid | undefined
}

function optionsOf(args: readonly string[]): { jobs: number } & ReturnType<typeof parseOptions> {
  const spelled = args.map((word, i) =>
    word === '-j' && !/^\d+$/.test(args[i + 1] ?? '') ? `-j${JOBS_MAX}` : word,
  )
  const { flags, operands } = parseOptions(spelled, 'j:f:Bns')
  const jobs = Number(flags.get('j') ?? JOBS_DEFAULT)
  if (!Number.isInteger(jobs) || jobs < 1) throw new CommandError('-j needs a positive integer')
  return { jobs: Math.min(jobs, JOBS_MAX), flags, operands }
}

function* runRecipe(rpc: Rpc, { session, line, isRetry, parent, progress }: Recipe): Step<number> {
  try {
    const jobs = parseLine(line, progress)
    for (const { stages, isBackground, isTimed } of jobs)
      if (
        stages.length > 1 ||
        isBackground ||
        isTimed ||
        /^(?:make|cd|exit)$/.test(stages[0]?.words[0] ?? '')
      )
        throw unsupportedSyntax('|, &, cd, exit, time or make in a recipe')
    for (const job of jobs.slice(progress.next)) {
      const stage = parseLine(line, progress)[progress.next]?.stages[0] as SimpleCommand
      if (!isSkipped(job, progress.status))
        progress.status = yield* runTask(rpc, { host: '*', ...stage, session, isRetry, parent })
      progress.next++
    }
    return progress.status
  } catch (error) {
    if (error instanceof HostLost) return LOST
    yield* display(rpc, session, `make: ${errorText(error)}\n`)
    return exitStatusOf(error)
  }
}

function* worker(): Program {
  const rpc = yield* Rpc.open(8192)
  for (let isFirst = true; ; isFirst = false) {
    const request = yield* rpc.receive()
    const recipe = request.body as Recipe
    yield* replyOk(request)
    if (isFirst) yield* joinJob(recipe.session)
    const status = yield* runRecipe(rpc, recipe)
    yield* rpc.call(request.from, Request.exited, {
      status,
      volumes: recipe.session.volumes,
      progress: recipe.progress,
    })
  }
}

export function makeWorkers(args: readonly string[]): GuestProcess[] {
  try {
    return Array.from({ length: optionsOf(args).jobs }, () => guestProcess('recipe', worker))
  } catch {
    // make itself reports the bad option.
    return []
  }
}

interface Running {
  readonly file: number
  readonly lines: RecipeCommand[]
  attempt: number
  progress?: Progress
}

/** Builds the goals one after the other. */
class Builder {
  private readonly io: Io
  private readonly plan: Plan
  private readonly flags: ReadonlyMap<string, string>
  private readonly workers: readonly Pid[]
  private hasWorked = false

  constructor(io: Io, plan: Plan, flags: ReadonlyMap<string, string>, workers: readonly Pid[]) {
    this.io = io
    this.plan = plan
    this.flags = flags
    this.workers = workers
  }

  private *dispatch(to: Pid, { lines, attempt, progress }: Running): Step {
    const { io } = this
    const { text: line, prefix } = lines[0] as RecipeCommand
    if (!prefix.includes('@') && !this.flags.has('s'))
      io.print(attempt > 1 ? `${line}  (retry)` : line)
    yield* io.flush()
    const parent = isRedirected(io.task) || io.task.pipeOut ? io.self : undefined
    const recipe: Recipe = {
      session: childSession(io.session),
      progress: (attempt > 1 && progress) || { next: 0, status: 0 },
      line,
      isRetry: attempt > 1,
      parent,
    }
    const sent = yield* io.rpc.call(to, Request.run, recipe)
    if (!sent.ok) throw new CommandError('recipe too long')
  }

  /** Null if there is nothing to run for the file. */
  private *start(file: number, to: Pid): Step<Running | null> {
    const lines = yield* this.plan.commands(file, this.workers.length === 1)
    this.io.print(...this.plan.build.printed())
    this.hasWorked ||= lines.length > 0
    if (this.flags.has('n')) {
      if (lines.some(({ prefix }) => prefix.includes('+')))
        throw unsupportedSyntax('-n with a + line')
      this.io.print(...lines.splice(0).map(({ text }) => text))
    }
    if (lines.length === 0) return null
    const job = { file, lines, attempt: 1 }
    yield* this.dispatch(to, job)
    return job
  }

  /** Meanwhile collects the output of recipes. */
  private *nextExit(): Step<Incoming> {
    for (;;) {
      const request = yield* this.io.rpc.receive()
      yield* replyOk(request)
      if (request.message.code !== Request.putText) return request
      const { text, isError } = request.body as { text: string; isError: boolean }
      this.io.write(text, isError)
      yield* this.io.flush()
    }
  }

  /** After a failure, the recipes that are running still finish. */
  private *run(board: Board<Pid>): Step {
    const idle = [...this.workers]
    const running = new Map<Pid, Running>()
    const failures: unknown[] = []
    board.begin()
    while (!board.isOver && !board.isStopped) {
      if (idle.length > 0 && board.anyReady) {
        const to = idle[0] as Pid
        const file = board.give(to) as number
        try {
          const job = yield* this.start(file, to)
          if (job) running.set(idle.shift() as Pid, job)
          else board.end(file, to)
        } catch (error) {
          failures.push(error)
          board.fail(file, to)
        }
        continue
      }
      const { from, body } = yield* this.nextExit()
      const job = running.get(from)
      if (!job) continue
      const { status, volumes, progress } = body as TaskResult & Pick<Recipe, 'progress'>
      job.progress = progress
      this.io.session.volumes = volumes
      const problem = `[${board.graph.files[job.file]?.name}] ${status === LOST ? 'Lost contact with the pool' : `Error ${status}`}`
      if (status === LOST && job.attempt < ATTEMPTS) {
        job.attempt++
        yield* Because(
          `retries ${board.graph.files[job.file]?.name}`,
          'the lost program can no longer save anything',
          Rule.retry,
        )
      } else if (status === 0 || job.lines[0]?.prefix.includes('-')) {
        if (status !== 0 && !this.flags.has('s'))
          this.io.write(`make: ${problem} (ignored)\n`, true)
        job.lines.shift()
        job.attempt = 1
      } else {
        const isFault = status === LOST || status === FAULT
        failures.push(new (isFault ? SystemFault : CommandError)(`*** ${problem}`))
        board.fail(job.file, from)
        continue
      }
      if (job.lines.length > 0) yield* this.dispatch(from, job)
      else {
        board.end(job.file, from)
        idle.push(from)
      }
    }
    yield* this.io.flush()
    if (failures.length > 0)
      throw failures.find((each) => exitStatusOf(each) === FAULT) ?? failures[0]
  }

  *makeGoals(): Step {
    const { io, flags } = this
    const { build } = this.plan
    io.print(...build.printed())
    let finished = 0
    for (const goal of build.goals) {
      const due = build.graph.order.slice(finished, goal + 1)
      finished += due.length
      this.hasWorked = false
      yield* this.run(
        new Board(build.graph, { order: 'as-given', usualMs: 0, leaves: 'when-given' }, due),
      )
      const { name, isPhony, recipe } = build.target(goal)
      if (flags.has('s')) continue
      if (!this.hasWorked)
        io.print(
          isPhony || recipe.length === 0
            ? `make: Nothing to be done for '${name}'.`
            : `make: '${name}' is up to date.`,
        )
      else if (io.isTerminal && !flags.has('n')) io.print(`make: '${name}' done.`)
    }
  }
}

export const makeCommand: Command = {
  failure: 2,
  writes: true,
  *run(io, args) {
    const { jobs, flags, operands } = optionsOf(args)
    const workers = Array.from({ length: jobs }, (_, i) => (io.self + 1 + i) as Pid)
    const plan = yield* atomically(io.store, (files) => new Plan(io, flags).read(files, operands))
    yield* new Builder(
      io,
      plan,
      flags,
      plan.build.isSerial ? workers.slice(0, 1) : workers,
    ).makeGoals()
    for (const pid of workers) yield* Destroy(pid)
  },
}
