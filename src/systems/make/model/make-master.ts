/** The master of a parallel make: assigns ready jobs on request and requeues those of failed workers. */

import type { Message, Pid, Program, Segment, Step } from '../../../simulation/kernel/api.ts'
import {
  Allocate,
  arg,
  Because,
  Compute,
  count,
  defineProgram,
  Emit,
  GetTime,
  IfLost,
  logicalHostOf,
  MoveTo,
  machineOf,
  message,
  Note,
  Receive,
  Reply,
  ReplyWithSegment,
  Result,
  SEGMENT_BYTES_MAX,
  Show,
} from '../../../simulation/kernel/api.ts'
import type { MakeGraph } from '../makefile/graph.ts'
import { Board, type BoardSettings, JOB_ORDERS, type Out } from './board.ts'
import { addToChecksum, sumOf } from './contents.ts'
import { type Paging, readFile } from './file-pages.ts'
import { dueJobs } from './make-again.ts'
import { graphOf } from './makefile-argument.ts'
import { encodeSheet } from './order.ts'
import { Request } from './protocol.ts'
import { fileToTouch, TOUCHES, type Touch } from './stale.ts'

/** Workers are identified by host, or by process if several share a host. */
const WORKERS = ['machines', 'processes'] as const
type Workers = (typeof WORKERS)[number]

interface Making {
  readonly graph: MakeGraph
  readonly server: Pid
  readonly pages: number
  readonly pageBytes: number
  readonly settings: BoardSettings
  /** The source to edit before the rebuild. */
  readonly touch: Touch
  readonly workers: Workers
}
interface Waiting {
  readonly from: Pid
  readonly request: Message
}
interface MasterState {
  board: Board<Pid>
  readonly paging: Paging
  readonly sheet: Segment
  /** Processors without a job, the longest waiting first. */
  readonly idle: Waiting[]
  /** This is the second make. */
  second: boolean
  /** A rebuild is pending, so workers are kept. */
  more: boolean
  failureReported: boolean
  /** Waits for the build to finish. */
  editor: Pid | null
  /** Since when jobs have been ready with no worker to take them, ns. */
  starvedNs: number | null
}

/** Records emitted between CPU bursts. */
const RECORDS_PER_BURST = 2000
/** Processor time for one line of the makefile, ns. */
const LINE_NS = 50_000

export function* makeMaster(making: Making): Program {
  const { graph, settings, server, pages } = making
  const room = yield* Allocate(making.pageBytes)
  const paging: Paging = { server, pages, room }
  const sheet = yield* Allocate(2 * graph.files.length + 1024)
  const state: MasterState = {
    board: new Board<Pid>(graph, settings),
    paging,
    sheet,
    idle: [],
    second: false,
    more: making.touch !== 'nothing',
    failureReported: false,
    editor: null,
    starvedNs: null,
  }
  if ((yield* readFile(paging, 0)) === null) return yield* Note('The makefile cannot be read.')
  yield* emitGraph(state.board)
  const goal = graph.files[graph.goal]?.name ?? ''
  yield* Emit('makeBegun', { jobs: graph.order.length, goal })
  yield* IfLost(
    () => !state.board.isOver && ['loses its list of jobs', 'only the master’s memory held it'],
  )
  for (const file of state.board.begin()) yield* Emit('jobReady', { file })
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.whoIsOut) yield* nextAssignment(state, from, request)
    else if (request.code === Request.isGone) yield* takeBack(state, from, request)
    else if (request.code === Request.awaitMade) state.editor = from
    else if (request.code === Request.makeAgain) yield* makeAgain(state, making, from)
    else if (request.code === Request.notEdited) yield* cancelRebuild(state, from)
    else if (request.code === Request.jobFailed) yield* takeFailed(state, from, request)
    else if (yield* takeIn(state, making.workers, from, request)) yield* finish(state)
    yield* abandonIfStarved(state)
    if (state.board.isStopped && !state.failureReported) yield* fail(state)
    yield* notifyEditor(state, making)
    yield* assignJobs(state)
  }
}

function* emitGraph(board: Board<Pid>): Step<void> {
  const { graph } = board
  let told = 0
  for (const [number, file] of graph.files.entries()) {
    yield* Emit('fileNamed', { file: number, label: file.name })
    for (const each of file.needs) yield* Emit('fileNeeds', { file: number, prerequisite: each })
    if (file.kind === 'job') yield* Emit('jobKnown', { file: number, durationMs: board.ms(number) })
    told += 2 + file.needs.length
    if (told < RECORDS_PER_BURST && number < graph.files.length - 1) continue
    yield* Compute(told * LINE_NS)
    told = 0
  }
}

/** Handles a request for work. True if it reported the last job. */
function* takeIn(state: MasterState, workers: Workers, from: Pid, request: Message): Step<boolean> {
  const { board, idle } = state
  const finished = request.value
  // A worker that asks for work is idle, so any other job assigned to it was lost.
  const host = logicalHostOf(from)
  const isSame = (each: Pid) =>
    workers === 'machines' ? logicalHostOf(each) === host : each === from
  const why = workers === 'machines' ? 'jobLost' : 'jobReturned'
  for (const job of board.heldBy(isSame))
    if (job.file !== finished || job.worker !== from) yield* requeue(state, job, why)
  const earlier = idle.findIndex((each) => each.from === from)
  if (earlier >= 0) idle.splice(earlier, 1)
  idle.push({ from, request })
  if (finished === 0) return false
  const begun = board.end(finished, from)
  if (!begun) return false
  yield* Emit('jobDone', { worker: from, file: finished })
  yield* Show('jobs left', board.left)
  for (const file of begun) yield* Emit('jobReady', { file })
  return board.isOver
}

/** Like make without -k: assigns no more jobs and waits for the running ones. */
function* takeFailed({ board }: MasterState, from: Pid, { value }: Message): Step<void> {
  if (board.fail(value, from)) {
    yield* Emit('jobFailed', { worker: from, file: value })
    yield* Because(
      `gives up on ${board.graph.files[value]?.name}`,
      'the worker reports that the file cannot be built',
      'gives up',
    )
  }
  yield* Reply(message(Result.ok), from)
}

const NO_WORKERS_NS = 60_000_000_000

/** Fails the make once every worker has been gone for a minute. The watcher's polls supply the ticks. */
function* abandonIfStarved(state: MasterState): Step<void> {
  const { board, idle } = state
  if (idle.length > 0 || !board.anyReady || board.nextOut(0)) {
    state.starvedNs = null
    return
  }
  const now = yield* GetTime()
  state.starvedNs ??= now
  if (now - state.starvedNs >= NO_WORKERS_NS) board.abandon()
}

function* fail(state: MasterState): Step<void> {
  state.failureReported = true
  state.more = false
  yield* Show('make', 'failed')
  yield* Emit('makeFailed', { jobs: state.board.done, abandoned: state.board.left })
  yield* Because(
    'abandons the build',
    `${count(state.board.left, 'job')} that the goal needs cannot be done`,
  )
}

function* requeue(
  { board }: MasterState,
  { file, worker, assignment }: Out<Pid>,
  why: 'jobLost' | 'jobReturned',
): Step<void> {
  if (!board.lose(file, worker, assignment)) return
  yield* Emit(why, { worker, file })
  yield* Because(
    `requeues ${board.graph.files[file]?.name}`,
    `no result has come from the worker on ${machineOf(worker)}`,
    'requeues',
  ).waitsFor(worker)
}

/** Matches ready jobs with idle workers, or dismisses the workers at the end. */
function* assignJobs({ board, sheet, idle, more }: MasterState): Step<void> {
  const isEnd = board.hasFailed || (board.isOver && !more)
  while (idle.length > 0 && (board.anyReady || isEnd)) {
    const { from, request } = idle.shift() as Waiting
    const file = board.isOver ? undefined : board.give(from)
    if (file === undefined) {
      yield* Reply(message(Result.refused), from)
      continue
    }
    yield* Emit('jobGiven', { worker: from, file })
    const its = board.graph.files[file]
    const bytes = encodeSheet({
      ms: board.ms(file),
      reads: its?.reads ?? [],
      name: its?.name ?? '',
    })
    if (!(yield* sendSheet(sheet, bytes, from, request, file))) {
      board.lose(file, from)
      yield* Emit('jobLost', { worker: from, file })
    }
  }
}

/** The last packet travels with the reply, the rest by MoveTo. */
function* sendSheet(
  sheet: Segment,
  bytes: Uint8Array,
  to: Pid,
  { grant }: Message,
  file: number,
): Step<boolean> {
  const given = message(Result.ok, file)
  if (!grant || bytes.length > Math.min(grant.length, sheet.length)) {
    yield* Reply(message(Result.refused), to)
    return false
  }
  sheet.bytes.set(bytes)
  const last = Math.min(bytes.length, SEGMENT_BYTES_MAX)
  const before = bytes.length - last
  if (before > 0 && (yield* MoveTo(to, grant.start, sheet.start, before)) !== 'done') return false
  return yield* ReplyWithSegment(given, to, grant.start + before, sheet.start + before, last)
}

/** Lets the watcher iterate over assignments. */
function* nextAssignment({ board, more }: MasterState, from: Pid, { value }: Message): Step<void> {
  const next = board.nextOut(value)
  if (board.isStopped || (board.isOver && !more)) yield* Reply(message(Result.refused), from)
  else if (!next) yield* Reply(message(Result.retry), from)
  else yield* Reply(message(Result.ok, next.file, `${next.worker} ${next.assignment}`), from)
}

function* takeBack(state: MasterState, from: Pid, { value, text }: Message): Step<void> {
  // The assignment number protects a job that was reassigned to the rebooted host.
  const [worker, assignment] = text.split(' ').map(Number)
  const job = { file: value, worker: worker as Pid, assignment: assignment ?? 0 }
  yield* requeue(state, job, 'jobLost')
  yield* Reply(message(Result.ok), from)
}

function* notifyEditor(state: MasterState, { graph, touch }: Making): Step<void> {
  const { board, editor } = state
  if (editor === null || !(board.isOver || board.isStopped)) return
  const isMade = board.isOver
  yield* Reply(message(isMade ? Result.ok : Result.refused, fileToTouch(graph, touch)), editor)
  state.editor = null
}

function* makeAgain(
  state: MasterState,
  { graph, settings, server }: Making,
  from: Pid,
): Step<void> {
  yield* Reply(message(Result.ok), from)
  if (!state.more || !state.board.isOver) return
  state.more = false
  const due = yield* dueJobs(graph, server)
  if (due === null) return yield* Note('The file server does not say when files were written.')
  state.board = new Board<Pid>(graph, settings, due)
  yield* Emit('remakeBegun', { jobs: due.length, upToDate: graph.order.length - due.length })
  for (const file of state.board.begin()) yield* Emit('jobReady', { file })
  state.second = true
  if (state.board.isOver) yield* finish(state)
}

function* cancelRebuild(state: MasterState, from: Pid): Step<void> {
  state.more = false
  yield* Reply(message(Result.ok), from)
}

/** Reads the output back to compute its checksum. */
function* finish(state: MasterState): Step<void> {
  const { board, paging } = state
  yield* Emit(state.second ? 'remakeEnded' : 'makeEnded', { jobs: board.done })
  yield* assignJobs(state)
  const products = productsOf(board.graph)
  let sum = sumOf('')
  for (const file of products) {
    const its = yield* readFile(paging, file)
    if (its === null) return yield* Note('The build output cannot be read.')
    sum = addToChecksum(sum, its)
  }
  yield* Emit('programRead', { files: products.length, checksum: sum })
}

/** The goal’s file, or those that its name stands for. */
function productsOf({ files, goal }: MakeGraph): readonly number[] {
  const found = new Set<number>()
  const seen = new Set<number>()
  const open = [goal]
  for (let file = open.pop(); file !== undefined; file = open.pop()) {
    if (seen.has(file)) continue
    seen.add(file)
    const its = files[file]
    if (its?.kind === 'group') open.push(...its.needs)
    else found.add(file)
  }
  return [...found].sort((one, two) => one - two)
}

export const makeMasterProgram = defineProgram({
  name: 'make-master',
  args: {
    makefile: arg.list('the makefile’s lines'),
    set: arg.list('variables from outside: name and value', ''),
    goal: arg.text('what to make; absent: the first target', ''),
    server: arg.process('the file server'),
    filePages: arg.number('pages of each file', 4),
    pageBytes: arg.number('bytes of a page', 4096),
    usualMs: arg.number('default recipe time, ms', 3000),
    order: arg.oneOf(JOB_ORDERS, 'which job comes first', 'as-given'),
    touch: arg.oneOf(
      TOUCHES,
      'which source is edited when all is made, by how many recipes open it',
      'nothing',
    ),
    workers: arg.oneOf(WORKERS, 'whether workers are identified by host or by process', 'machines'),
    leaves: arg.oneOf(
      ['when-given', 'when-done'],
      'when a job leaves the ready list',
      'when-given',
    ),
  },
  create: (args) =>
    makeMaster({
      graph: graphOf(args),
      server: args.server,
      pages: args.filePages,
      pageBytes: args.pageBytes,
      touch: args.touch,
      workers: args.workers,
      settings: {
        order: args.order,
        usualMs: args.usualMs,
        leaves: args.leaves,
      },
    }),
})
