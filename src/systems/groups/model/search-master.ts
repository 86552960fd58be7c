/** Assigns search tasks, keeps the best tour, and reassigns the tasks of failed workers. */

import type { Arguments, Message, Pid, Program, Step } from '../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  defineProgram,
  Emit,
  GetTime,
  JoinGroup,
  machineOf,
  message,
  Note,
  QueryProcess,
  Random,
  Receive,
  Reply,
  Result,
  Show,
} from '../../../simulation/kernel/api.ts'
import { Request } from './protocol.ts'
import { BOUND_DIGITS, SHARE } from './search-worker.ts'
import { cityMap, GRID, isTourOf, type Tour, taskCount } from './tour.ts'

/** Termination conditions. */
export const ENDS = ['all-parts', 'empty-queue'] as const

type MasterOptions = Arguments<typeof MASTER_ARGS>
interface SearchState {
  readonly map: string
  readonly queue: number[]
  /** Running tasks and their workers. */
  readonly out: Map<number, Pid>
  best: Tour | null
  ended: boolean
  /** Time of the last probe of the workers. */
  probedNs: number
  /** Whether the result has been recorded. */
  told: boolean
  /** Clients waiting for the result. */
  readonly askers: Pid[]
}

export function* searchMaster(options: MasterOptions): Program {
  if (options.byHand) return
  const joined = yield* JoinGroup(options.group)
  if (joined !== 'joined') return yield* Note(`JoinGroup: ${joined}`)
  let map = ''
  for (let i = 0; i < 2 * options.cities; i++) map += (yield* Random(GRID)).toString(GRID)
  const queue = Array.from({ length: taskCount(options.cities) }, (_, task) => task)
  const state: SearchState = {
    map,
    queue,
    out: new Map(),
    best: null,
    ended: false,
    probedNs: 0,
    told: false,
    askers: [],
  }
  yield* Emit('searchBegun', { cities: options.cities, map })
  for (;;) {
    const { from, message: request } = yield* Receive()
    if (request.code === Request.work) yield* assignTask(options, state, from, request)
    else state.askers.push(from)
    yield* answer(state)
  }
}

function* assignTask(
  options: MasterOptions,
  state: SearchState,
  from: Pid,
  request: Message,
): Step<void> {
  const { queue, out } = state
  yield* recordResult(state, from, request)
  if (queue.length === 0 && options.reassign) yield* probeWorkers(state)
  const task = queue.shift()
  if (task === undefined) {
    state.ended ||= out.size === 0 || options.ends === 'empty-queue'
    yield* Reply(message(state.ended ? Result.refused : Result.retry), from)
  } else {
    out.set(task, from)
    yield* Show('parts left', queue.length)
    yield* Reply(message(Result.ok, task, mapAndBound(options, state)), from)
  }
}

/** Any other task still assigned to this worker never reached it, so it is requeued. */
function* recordResult(state: SearchState, from: Pid, { value, text }: Message): Step<void> {
  const [number, order = ''] = text.split(':')
  const finished = Number(number)
  if (state.out.get(finished) === from) state.out.delete(finished)
  for (const [task, owner] of [...state.out]) if (owner === from) requeue(state, task)
  const isBetter = value > 0 && value < (state.best?.length ?? Number.POSITIVE_INFINITY)
  if (isBetter && isTourOf(cityMap(state.map), { length: value, order })) {
    state.best = { length: value, order }
    yield* Show('best', value)
  }
}

function requeue({ queue, out }: SearchState, task: number): void {
  out.delete(task)
  queue.push(task)
}

/** Limits the probing that idle workers trigger. */
const PROBE_INTERVAL_NS = 100_000_000

/** Requeues the tasks of workers that do not answer a probe. */
function* probeWorkers(state: SearchState): Step<void> {
  const now = yield* GetTime()
  if (now < state.probedNs + PROBE_INTERVAL_NS) return
  state.probedNs = now
  for (const [task, owner] of [...state.out]) {
    const { result } = yield* QueryProcess(owner)
    if (result === 'replied' || state.out.get(task) !== owner) continue
    yield* Because(
      `reassigns task ${task + 1}`,
      `its probe finds no worker on ${machineOf(owner)}`,
      'reassigns',
    ).waitsFor(owner)
    requeue(state, task)
  }
}

function mapAndBound({ share }: MasterOptions, { map, best }: SearchState): string {
  const bound = share === 'on-improvement' ? (best?.length ?? 0) : 0
  return map + bound.toString(GRID).padStart(BOUND_DIGITS, '0')
}

function* answer(state: SearchState): Step<void> {
  const { best, askers } = state
  if (!state.ended || !best) return
  if (!state.told) {
    state.told = true
    yield* Emit('searchEnded', { length: best.length, tour: best.order })
  }
  for (const asker of askers.splice(0)) yield* Reply(message(Result.ok, best.length), asker)
}

const MASTER_ARGS = {
  group: arg.process('the group that is the job'),
  cities: arg.number('cities of the map, 4 to 10', 9),
  share: arg.oneOf(SHARE, 'whether a new worker gets the current bound', 'never'),
  reassign: arg.flag('whether the task of a failed worker is reassigned', 'yes'),
  ends: arg.oneOf(ENDS, 'the termination condition', 'all-parts'),
  byHand: arg.BY_HAND,
}

export const searchMasterProgram = defineProgram({
  name: 'search-master',
  args: MASTER_ARGS,
  create: (args) => searchMaster({ ...args, cities: Math.max(4, Math.min(10, args.cities)) }),
})
