/** Books a flight, a hotel and a car in one transaction, flat or nested. */

import type { Arguments, Pid, Program, Reason, Step } from '../../../../simulation/kernel/api.ts'
import {
  arg,
  Because,
  Delay,
  Emit,
  Fork,
  Join,
  machineOf,
  message,
  NO_PROCESS,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { beginAt, endAt, itemKey, type Outcome, sendLocking } from '../commitment/client-calls.ts'
import { hasSite, type Sites, type Tid, withSite } from '../commitment/transaction.ts'
import { Request } from '../protocol.ts'
import { isWithin } from './nested-site.ts'

/** A booking at the first of `places` that works, or a group of tasks. */
type Task = { readonly name: string } & (
  | { readonly places: readonly number[] }
  | { readonly parts: readonly Task[] }
)

const FIRST_HOTEL = 1
const HOTEL: Task = { name: 'hotel', places: [FIRST_HOTEL, 2] }
const CAR: Task = { name: 'car', places: [3] }
const FLIGHTS: Task = {
  name: 'flights',
  parts: [
    { name: 'outbound', places: [0] },
    { name: 'return', places: [0] },
  ],
}
const ATTEMPTS = 3
const CONFIRM_AFTER_NS = 2e9

function planOf(depth: number): readonly Task[] {
  if (depth <= 1) return [{ name: 'flight', places: [0] }, HOTEL, CAR]
  return depth === 2 ? [FLIGHTS, HOTEL, CAR] : [{ name: 'travel', parts: [FLIGHTS, CAR] }, HOTEL]
}

export const SERVERS = arg.processes('the servers of the airline, two hotels and the car hire')

export const TRIP_ARGS = {
  coordinator: arg.process('the coordinator'),
  participants: SERVERS,
  nesting: arg.flag('whether each task is a subtransaction', 'on'),
  children: arg.oneOf(['serial', 'parallel'], 'how sibling subtransactions run', 'serial'),
  depth: arg.number('levels below the top, 1 to 3', 1),
  trips: arg.number('how many it books', 1),
  firstHotel: arg.oneOf(
    ['accept', 'reject'],
    'what it does with the first hotel’s offer',
    'accept',
  ),
  end: arg.oneOf(['commit', 'abort'], 'how the top level ends', 'commit'),
  byHand: arg.BY_HAND,
}

export type TripOptions = Arguments<typeof TRIP_ARGS> & { readonly self: Pid }

export function* tripClient(options: TripOptions): Program {
  if (options.byHand) return
  for (let trip = 1; trip <= options.trips; trip++) {
    yield* Emit('tripBegun', { trip })
    yield* Emit('tripEnded', { outcome: yield* bookTrip(options) })
  }
  yield* Delay(CONFIRM_AFTER_NS)
  for (const server of options.participants) {
    const { message: reply } = yield* Send(server, message(Request.readItem))
    if (reply?.code === Result.ok)
      yield* Emit('clientConfirmed', { value: reply.value, item: itemKey(server, 'bookings') })
  }
}

function* bookTrip(options: TripOptions): Step<Outcome> {
  const [plan, cancels] = [planOf(options.depth), options.end === 'abort']
  const avoided = new Set<number>()
  const isPossible = (task: Task): boolean =>
    'parts' in task
      ? task.parts.every(isPossible)
      : task.places.some((place) => !avoided.has(place))
  for (let n = 0; n < ATTEMPTS && plan.every(isPossible); n++) {
    const tid = yield* beginAt(options.coordinator)
    if (tid === null) {
      yield* Because('gives up the trip', 'its coordinator does not begin a transaction')
      break
    }
    yield* Emit('treeNodeBegun', { depth: 0, label: `T${tid} trip` })
    const attempt = new Attempt(options, tid, avoided)
    const isBooked = (yield* attempt.runAll(plan, `T${tid}`)) && attempt.isIntact
    const outcome = yield* endAt(options.coordinator, tid, isBooked && !cancels, attempt.sites)
    if (!isBooked || cancels)
      yield* Because(
        n > 0 ? `gives up its retry T${tid}` : `gives up T${tid}`,
        isBooked ? 'the traveller cancels the trip' : attempt.whyNotBooked,
        'gives up the top level',
      )
    if (outcome !== 'aborted' || (isBooked && cancels)) return outcome
  }
  return 'aborted'
}

type WriteFailure = 'locked' | 'refused' | 'silent'

/** One top-level transaction. */
export class Attempt {
  private readonly options: TripOptions
  private readonly tid: Tid
  private readonly avoided: Set<number>
  private readonly childCounts = new Map<string, number>()
  private readonly incarnations = new Map<number, string>()
  /** Servers that may have lost a booking, or kept one of an aborted child. */
  private suspects: Sites = 0
  private bookings: { readonly path: string; readonly place: number }[] = []
  private requests = 0
  private failedAt: Pid | undefined

  constructor(options: TripOptions, tid: Tid, avoided: Set<number>) {
    this.options = options
    this.tid = tid
    this.avoided = avoided
  }

  get sites(): Sites {
    return this.bookings.reduce((all, { place }) => withSite(all, place), 0)
  }

  get whyNotBooked(): Reason {
    if (!this.options.nesting)
      return `a flat transaction cannot survive the failure of ${this.failedAt === undefined ? 'one booking' : `its booking at ${machineOf(this.failedAt)}`}`
    return this.isIntact
      ? 'a failed child has no alternative left'
      : 'a server may have lost a booking, or kept one of an aborted child'
  }

  get isIntact(): boolean {
    return (this.sites & this.suspects) === 0
  }

  *runAll(tasks: readonly Task[], path: string): Step<boolean> {
    const results: boolean[] = []
    const threads: Pid[] = []
    for (const task of tasks) {
      if (this.options.children === 'parallel' && this.options.nesting)
        threads.push(yield* Fork('child', () => this.runInto(results, task, path)))
      else if (results.every(Boolean)) yield* this.runInto(results, task, path)
    }
    for (const thread of threads) yield* Join(thread)
    return results.filter(Boolean).length === tasks.length
  }

  private *runInto(results: boolean[], task: Task, parent: string): Program {
    results.push(yield* this.run(task, parent))
  }

  private *run(task: Task, parent: string): Step<boolean> {
    if ('parts' in task)
      return yield* this.child(parent, task.name, (path) => this.runAll(task.parts, path))
    const places = task.places.filter((each) => !this.avoided.has(each))
    for (const place of places) {
      const book = (path: string): Step<boolean> => this.book(path, task.name, place)
      if (yield* this.child(parent, task.name, book, place !== places.at(-1))) return true
      this.failedAt = this.options.participants[place]
      // A flat transaction cannot undo one call, which may have taken effect.
      if (!this.options.nesting) break
    }
    return false
  }

  private *child(
    parent: string,
    name: string,
    body: (path: string) => Step<boolean>,
    hasAlternative = false,
  ): Step<boolean> {
    if (!this.options.nesting) return yield* body(parent)
    const number = (this.childCounts.get(parent) ?? 0) + 1
    this.childCounts.set(parent, number)
    const path = `${parent}.${number}`
    yield* Emit('treeNodeBegun', { depth: parent.split('.').length, label: `${path} ${name}` })
    const commits = yield* this.endChild(path, yield* body(path))
    if (!commits)
      yield* Because(
        `aborts the child ${path}`,
        `that child’s ${name} booking has failed${hasAlternative ? `, but its parent can try another ${name}` : ''}`,
        'aborts a child',
      ).concludes()
    return commits
  }

  /** Tells the servers at which the child has booked. True if it commits. */
  *endChild(path: string, wantsCommit: boolean): Step<boolean> {
    const commits = wantsCommit && (yield* this.notify(Request.childCommit, path))
    if (!commits) {
      yield* this.notify(Request.childAbort, path)
      this.bookings = this.bookings.filter((each) => !isWithin(each.path, path))
    }
    yield* Emit('clientEnded', { outcome: commits ? 'committed' : 'aborted', transaction: path })
    return commits
  }

  private *notify(code: number, path: string): Step<boolean> {
    const places = new Set(
      this.bookings.filter((each) => isWithin(each.path, path)).map(({ place }) => place),
    )
    for (const place of places) {
      const { message: reply } = yield* Send(
        this.options.participants[place] as Pid,
        message(code, this.tid, path),
      )
      if (reply?.code !== Result.ok) this.suspects = withSite(this.suspects, place)
    }
    return [...places].every((place) => !hasSite(this.suspects, place))
  }

  /** Books one at a server, and returns its new count or else what went wrong. */
  *write(path: string, place: number, waits?: () => boolean): Step<number | WriteFailure> {
    const server = this.options.participants[place] ?? NO_PROCESS
    const reply = yield* sendLocking(
      server,
      message(Request.book, this.tid, `${path} ${++this.requests}`),
      waits,
    )
    if (!reply) this.avoided.add(place)
    if (waits && reply?.code === Result.retry) return 'locked'
    if (reply?.code !== Result.ok || reply.text !== (this.incarnations.get(place) ?? reply.text)) {
      this.suspects = withSite(this.suspects, place)
      return reply ? 'refused' : 'silent'
    }
    this.incarnations.set(place, reply.text)
    this.bookings.push({ path, place })
    const access = `${path} ${itemKey(server, 'bookings')}`
    yield* Emit('clientRead', { value: reply.value - 1, access })
    yield* Emit('clientWrote', { value: reply.value, access })
    return reply.value
  }

  private *book(path: string, name: string, place: number): Step<boolean> {
    const server = this.options.participants[place] ?? NO_PROCESS
    if (typeof (yield* this.write(path, place)) !== 'number') return false
    if (place === FIRST_HOTEL && this.options.firstHotel === 'reject') {
      yield* Because('rejects the room', `the traveller does not want ${machineOf(server)}’s offer`)
      this.avoided.add(place)
      return false
    }
    yield* Emit('bookingMade', { client: this.options.self, label: `${path} ${name}` })
    return true
  }
}
