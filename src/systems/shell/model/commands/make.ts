/** Parallel make: the make service plans the build, and worker processes run each recipe on a pool processor. */

import type { GuestProcess, Pid, Program, Step } from '../../../../kernel/api.ts'
import { Destroy } from '../../../../kernel/api.ts'
import { Board } from '../../../make/model/board.ts'
import type { MakeGraph } from '../../../make/model/project-graph.ts'
import { graphOrError } from '../../../make/model/project-graph.ts'
import { staleJobs } from '../../../make/model/stale.ts'
import { exitStatusOf, FAULT, SystemFault } from '../faults.ts'
import { atomically } from '../files/file-system.ts'
import { HostLost, runTask, type TaskResult } from '../jobs/launch.ts'
import { guestProcess } from '../jobs/migration.ts'
import { Request } from '../protocol.ts'
import { Rpc, replyOk } from '../rpc.ts'
import { childSession, display, joinJob, type Session } from '../session.ts'
import { CommandError, errorText, isSkipped, parseLine, parseOptions } from '../syntax.ts'
import type { Command, Io } from './io.ts'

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
}

function optionsOf(args: readonly string[]): { jobs: number; file: string; goals: string[] } {
  const spelled = args.map((word, i) =>
    word === '-j' && !/^\d/.test(args[i + 1] ?? '') ? `-j${JOBS_MAX}` : word,
  )
  const { flags, operands } = parseOptions(spelled, 'j:f:')
  const jobs = Number(flags.get('j') ?? JOBS_DEFAULT)
  if (!Number.isInteger(jobs) || jobs < 1) throw new CommandError('-j needs a positive integer')
  return { jobs: Math.min(jobs, JOBS_MAX), file: flags.get('f') ?? 'Makefile', goals: operands }
}

function* runRecipe(rpc: Rpc, { session, line, isRetry, progress }: Recipe): Step<number> {
  try {
    for (const job of parseLine(line).slice(progress.next)) {
      const [stage, piped] = job.stages
      if (!stage || piped || job.isBackground || stage.words[0] === 'make')
        throw new CommandError('a recipe cannot use |, & or make')
      if (!isSkipped(job, progress.status))
        progress.status = yield* runTask(rpc, { host: '*', ...stage, session, isRetry })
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

function plan(io: Io, file: string, goal: string): Step<{ graph: MakeGraph; due: number[] }> {
  return atomically(io.store, function* (files) {
    const text = yield* io.read(files, [file])
    const graph = graphOrError(text, goal, yield* files.list(io.path('.')))
    if (typeof graph === 'string') throw new CommandError(graph)
    const times = [0]
    for (const { name, kind, line } of graph.files.slice(1)) {
      const status = yield* files.stat(io.path(name))
      if (!status && kind === 'source' && line === 0)
        throw new CommandError(`*** No rule to make target '${name}'. Stop.`)
      times.push(status?.modifiedMs ?? 0)
    }
    return { graph, due: [...staleJobs(graph, (number) => times[number] ?? 0).keys()] }
  })
}

interface Running {
  readonly file: number
  readonly lines: string[]
  attempt: number
  progress?: Progress
}

function* dispatch(io: Io, to: Pid, { lines: [text = ''], attempt, progress }: Running): Step {
  const line = text.replace(/^[@\s-]+/, '')
  if (!/^-?@/.test(text)) yield* io.progress(attempt > 1 ? `${line}  (retry)` : line)
  const sent = yield* io.rpc.call(to, Request.run, {
    session: childSession(io.session),
    progress: (attempt > 1 && progress) || { next: 0, status: 0 },
    line,
    isRetry: attempt > 1,
  })
  if (!sent.ok) throw new CommandError('recipe too long')
}

function* build(io: Io, board: Board<Pid>, idle: Pid[]): Step {
  const running = new Map<Pid, Running>()
  let failure = ''
  let isFault = false
  board.begin()
  while (!board.isOver && !board.isStopped) {
    while (idle.length > 0 && board.anyReady) {
      const to = idle.shift() as Pid
      const file = board.give(to) as number
      const job = { file, lines: [...(board.graph.files[file]?.recipe ?? [])], attempt: 1 }
      running.set(to, job)
      yield* dispatch(io, to, job)
    }
    const request = yield* io.rpc.receive()
    yield* replyOk(request)
    const { from } = request
    const job = running.get(from)
    if (!job) continue
    const { status, volumes, progress } = request.body as TaskResult & Pick<Recipe, 'progress'>
    job.progress = progress
    io.session.volumes = volumes
    if (status === LOST && job.attempt < ATTEMPTS) job.attempt++
    else if (status === 0 || /^@?-/.test(job.lines[0] ?? '')) {
      job.lines.shift()
      job.attempt = 1
    } else {
      failure ||= `*** [${board.graph.files[job.file]?.name}] ${status === LOST ? 'Lost contact with the pool' : `Error ${status}`}`
      isFault ||= status === LOST || status === FAULT
      board.fail(job.file, from)
      continue
    }
    if (job.lines.length > 0) yield* dispatch(io, from, job)
    else {
      board.end(job.file, from)
      idle.push(from)
    }
  }
  if (failure) throw isFault ? new SystemFault(failure) : new CommandError(failure)
}

export const makeCommand: Command = {
  *run(io, args) {
    const { jobs, file, goals } = optionsOf(args)
    const workers = Array.from({ length: jobs }, (_, i) => (io.self + 1 + i) as Pid)
    for (const goal of goals.length > 0 ? goals : ['']) {
      const { graph, due } = yield* plan(io, file, goal)
      const board = new Board<Pid>(
        graph,
        { order: 'as-given', usualMs: 0, leaves: 'when-given' },
        due,
      )
      const name = graph.files[graph.goal]?.name
      const outcome = board.isOver ? 'is up to date' : 'done'
      yield* build(io, board, [...workers])
      yield* io.progress(`make: '${name}' ${outcome}.`)
    }
    for (const pid of workers) yield* Destroy(pid)
  },
}
