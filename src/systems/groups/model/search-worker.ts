/** Requests tasks from the master, prunes with the best known tour, and may multicast improvements. */
import type { Arguments, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Compute,
  Delay,
  defineProgram,
  Emit,
  fromMs,
  JoinGroup,
  message,
  Note,
  Receive,
  ReceiveDatagram,
  Result,
  Send,
  Show,
  Transmit,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import { type CityMap, cityMap, GRID, isTourOf, SearchTask, type Tour } from './tour.ts'
import { standBy, userGroup } from './user-group.ts'

export const SHARE = ['never', 'on-improvement'] as const
const NOTHING_DONE = -1
/** Digits of the bound that follows the map in the master's reply; 0 means no bound. */
export const BOUND_DIGITS = 3

type WorkerOptions = Arguments<typeof WORKER_ARGS> & {
  readonly self: Pid
  readonly shares: boolean
}
interface Known {
  best: number
  /** Kept with the bound, because its finder may crash before reporting it to the master. */
  tour: Tour | null
  told: number
  nodes: number
}

/** Attempts before the master is presumed dead. */
const TRIES = 3

export function* searchWorker(options: WorkerOptions): Program {
  const joined = yield* JoinGroup(options.group)
  if (joined !== 'joined') return yield* Note(`JoinGroup: ${joined}`)
  const known: Known = { best: Number.POSITIVE_INFINITY, tour: null, told: 0, nodes: 0 }
  yield* Show('nodes', 0)
  let map: CityMap | null = null
  let mapText = ''
  let finished = NOTHING_DONE
  for (;;) {
    const given = yield* ask(options, known, finished)
    // The master reassigns a task only once its worker is gone, so a worker that gives up must exit.
    if (!given) return yield* Note('The master does not reply.')
    if (given.code === Result.refused) break
    if (given.code === Result.retry) {
      yield* Delay(fromMs(options.pauseMs))
      continue
    }
    if (!map || !given.text.startsWith(mapText)) {
      const bound = Number.parseInt(given.text.slice(-BOUND_DIGITS), GRID)
      mapText = given.text.slice(0, -BOUND_DIGITS)
      map = cityMap(mapText)
      known.best = Number.POSITIVE_INFINITY
      known.tour = null
      // The master has the tour itself.
      if (bound > 0) yield* acceptBound(known, bound, null)
    }
    finished = given.value
    yield* runTask(options, known, map, finished)
  }
  // Idle until the job is destroyed.
  for (;;) yield* Receive()
}

/** Reports a result and requests the next task; null if the master is unreachable. */
function* ask({ master }: WorkerOptions, { tour }: Known, finished: number) {
  const found = tour ? message(Request.work, tour.length, `${finished}:${tour.order}`) : null
  const request = found ?? message(Request.work, 0, `${finished}:`)
  for (let n = 1; n <= TRIES; n++) {
    const answer = yield* Send(master, request)
    if (answer.message) return answer.message
    if (answer.result === 'noSuchProcess') return message(Result.refused)
  }
  return null
}

function* runTask(options: WorkerOptions, known: Known, map: CityMap, number: number): Step<void> {
  const task = new SearchTask(map, number, known.best)
  let inTask = 0
  while (!task.done) {
    let nodes = 0
    let found: Tour | null = null
    while (!task.done && !found && nodes < Math.max(1, options.stretch)) {
      found = task.step()
      nodes++
    }
    inTask += nodes
    known.nodes += nodes
    yield* Compute(nodes * Math.round(options.nodeMicros * 1000))
    if (found) yield* improved(options, known, found)
    if (options.shares) task.best = yield* listen(known, map)
  }
  yield* Show('nodes', known.nodes)
  yield* Emit('expanded', { part: number, nodes: inTask })
}

function* improved({ self, group, shares }: WorkerOptions, known: Known, tour: Tour): Step<void> {
  if (tour.length >= known.best) return
  known.best = tour.length
  known.tour = tour
  yield* Show('best', tour.length)
  yield* Emit('boundKnown', { length: tour.length, origin: 'found' })
  if (!shares) return
  const about = { of: self, what: 'bound', number: ++known.told }
  yield* Transmit(group, {
    type: 'BOUND',
    words: [tour.length],
    text: tour.order,
    filler: 0,
    about,
  })
}

/** Reads queued bounds without blocking. */
function* listen(known: Known, map: CityMap): Step<number> {
  for (;;) {
    const { datagram } = yield* ReceiveDatagram(0)
    if (!datagram) return known.best
    const { words, text } = datagram.content
    const tour = { length: words[0] as number, order: text }
    if (isTourOf(map, tour)) yield* acceptBound(known, tour.length, tour)
  }
}

function* acceptBound(known: Known, length: number, tour: Tour | null): Step<void> {
  if (length >= known.best) return
  known.best = length
  known.tour = tour ?? known.tour
  yield* Show('best', length)
  yield* Emit('boundKnown', { length, origin: 'heard' })
}

/** A process has the same arguments after each reboot of one run, so they tell a restart from the first start. */
const STARTED = new WeakSet<object>()

/** A restarted worker has its predecessor's identifier, so it asks the operator to take that off the list. */
function* idleWorker(args: Arguments<typeof WORKER_ARGS>): Program {
  const [operator] = args.running('job-operator')
  if (operator && STARTED.has(args)) yield* Send(operator, message(Request.other))
  STARTED.add(args)
  yield* standBy(args.group)
}

const WORKER_ARGS = {
  group: arg.process('the group that is the job'),
  master: arg.process('the master, which assigns tasks'),
  share: arg.oneOf(SHARE, 'when bounds are multicast', 'never'),
  nodeMicros: arg.number('processor time for one node, µs', 200),
  stretch: arg.number('nodes expanded between polls for new bounds', 20),
  pauseMs: arg.number('retry delay when no task is available, ms', 100),
  byHand: arg.BY_HAND,
}

export const searchWorkerProgram = defineProgram({
  name: 'search-worker',
  args: WORKER_ARGS,
  create: (args, self) =>
    args.byHand
      ? idleWorker(args)
      : searchWorker({ ...args, self, shares: args.share === 'on-improvement' }),
  // The workload's operator has a fixed list, and takes no reports.
  operations: (args, self) =>
    userGroup(args, {
      members: [self],
      group: args.group,
      keeper: args.byHand ? args.running('job-operator')[0] : undefined,
    }),
})
