/**
 * The search's senders and servers. They carry out a plan and note what they see, but judge nothing. A script can
 * neither read a segment, start a thread nor migrate, so they make system calls as the systems' programs do.
 */
import {
  Allocate,
  Delay,
  Fork,
  Forward,
  fromMs,
  GetPid,
  GetReply,
  GetTime,
  type Grant,
  JoinGroup,
  Load,
  MoveFrom,
  MoveTo,
  message,
  NO_PROCESS,
  Note,
  PAGE_BYTES,
  type Pid,
  type Program,
  type Received,
  ReceiveWithSegment,
  Reply,
  ReplyWithSegment,
  Request,
  Result,
  Send,
  SetPid,
  StableMemory,
  type Step,
  Store,
} from '../../simulation/kernel/api.ts'
import { BY_SENDER, type Entry, tagOf } from './journal.ts'
import { BUSY_MS, GROUP, type Hop, type Party, type Plan } from './plan.ts'

export interface Cast {
  readonly plan: Plan
  /** A server's or the group's identifier. */
  readonly pidOf: (name: string) => Pid
  /** When the system has long been idle, and when its audit is over. */
  readonly auditNs: number
  readonly endNs: number
}

const PAGES_MAX = 3

export const note = (entry: Entry): Step<void> => Note(JSON.stringify(entry))

export function* waitUntil(timeNs: number): Step<void> {
  yield* Delay(Math.max(0, timeNs - (yield* GetTime())))
}

function* fill(start: number, pages: number, tag: number): Step<void> {
  for (let page = 0; page < pages; page++) yield* Store(start + page * PAGE_BYTES, tag)
}

function* tagsAt(start: number, pages: number): Step<number[]> {
  const tags: number[] = []
  for (let page = 0; page < pages; page++) tags.push(yield* Load(start + page * PAGE_BYTES))
  return tags
}

const boots = (): Map<string, number> => new Map()

function* bootOf({ name, isGuest }: Party): Step<number> {
  if (isGuest) return 0
  const counts = yield* StableMemory(boots)
  const boot = counts.get(name) ?? 0
  counts.set(name, boot + 1)
  return boot
}

/** Makes one process's Sends. The number 51203 is the third Send of the fifth party's thread 1, after two reboots. */
class Caller {
  private readonly cast: Cast
  private readonly segment: number
  private number: number
  private left: readonly number[] = []

  constructor(cast: Cast, party: Party, thread: number, boot: number, segment: number) {
    const place = [...cast.plan.senders, ...cast.plan.servers].indexOf(party) + 1
    this.cast = cast
    this.segment = segment
    this.number = 10_000 * place + 1000 * thread + 100 * boot
  }

  *send(request: number): Step<void> {
    const { pages, hops, looksUp } = this.cast.plan.requests[request] as Plan['requests'][number]
    const { to } = hops[0] as Hop
    const pid = this.cast.pidOf(to)
    if (looksUp && to !== GROUP) {
      const found = yield* GetPid(logicalIdOf(this.cast.plan, to), 'both')
      if (found !== NO_PROCESS) yield* note({ is: 'lookup', wanted: pid, found })
    }
    yield* this.noteRest()
    const number = ++this.number
    yield* fill(this.segment, pages, tagOf(number, BY_SENDER))
    const grant: Grant = { rights: 'both', start: this.segment, length: pages * PAGE_BYTES }
    yield* note({ is: 'sends', number, request })
    const asked = message(Request.other, number, `${request} 0`, pages > 0 ? grant : null)
    const { message: reply } = yield* Send(pid, asked)
    this.left = yield* tagsAt(this.segment, pages)
    if (!reply) return
    const [tag = 0, count = 0] = reply.text.split(' ').map(Number)
    yield* note({ is: 'answer', number, echo: reply.value, written: [tag, count], tags: this.left })
    // Every other Send leaves its further replies uncollected.
    const further = number % 2 === 0 && (yield* GetReply(fromMs(150)))
    if (further) yield* note({ is: 'further answer', number, echo: further.message.value })
  }

  *noteRest(): Step<void> {
    if (this.left.length === 0) return
    const after = yield* tagsAt(this.segment, this.left.length)
    yield* note({ is: 'rests', number: this.number, before: this.left, after })
  }
}

const logicalIdOf = ({ servers }: Plan, server: string): number =>
  servers.findIndex(({ name }) => name === server) + 1

function* withThreads(party: Party, body: (thread: number, boot: number) => Program): Program {
  const boot = yield* bootOf(party)
  for (let thread = 1; thread <= party.threads; thread++)
    yield* Fork('thread', () => body(thread, boot))
  yield* body(0, boot)
}

/** After a reboot it begins with another request, so that equal sequence numbers stand for different ones. */
export function sender(cast: Cast, party: Party): Program {
  const own = cast.plan.requests.flatMap(({ from }, i) => (from === party.name ? [i] : []))
  return withThreads(party, function* (thread, boot) {
    const { start } = yield* Allocate(PAGES_MAX * PAGE_BYTES)
    const caller = new Caller(cast, party, thread, boot, start)
    // The servers start first.
    yield* waitUntil(fromMs(15))
    for (let i = 0; i < own.length && (yield* GetTime()) < fromMs(BUSY_MS); i++) {
      const request = own[(i + thread + boot) % own.length] as number
      yield* Delay(fromMs(cast.plan.requests[request]?.pauseMs ?? 0))
      yield* caller.send(request)
    }
    yield* waitUntil(cast.endNs)
    yield* caller.noteRest()
  })
}

/** A request in a server's hands. */
interface Job extends Received {
  readonly request: number
  readonly at: { readonly number: number; readonly hop: number; readonly server: string }
  readonly pages: number
  readonly step: Hop
}

export function server(cast: Cast, party: Plan['servers'][number]): Program {
  const { plan } = cast
  return withThreads(party, function* (thread, boot) {
    const { start } = yield* Allocate((PAGES_MAX + 1) * PAGE_BYTES)
    const caller = new Caller(cast, party, thread, boot, start + PAGES_MAX * PAGE_BYTES)
    if (thread === 0) yield* SetPid(logicalIdOf(plan, party.name), 'both')
    if (thread === 0 && party.isMember) yield* JoinGroup(cast.pidOf(GROUP))
    const declined = new Map<Pid, Job>()
    for (;;) {
      const received = yield* ReceiveWithSegment(start, PAGE_BYTES)
      const isAudit = received.message.code === Request.areYouAlive
      const job = isAudit ? null : jobOf(plan, received, `${party.name}#${boot + 1}`)
      const tags = yield* tagsAt(start, received.count > 0 ? 1 : 0)
      if (job) yield* note({ is: 'received', ...job.at, tags })
      declined.delete(received.from)
      for (const old of declined.values()) {
        if (!isAudit && !old.step.repliesLate) continue
        declined.delete(old.from)
        yield* reply(old, start, yield* move(old, 'to', start))
      }
      if (!job) yield* Reply(message(Result.ok), received.from)
      else if (job.step.declinedBy?.includes(party.name)) declined.set(job.from, job)
      else yield* serve(cast, job, start, party === plan.servers[0] ? null : caller)
      if (job) yield* note({ is: 'finished', ...job.at })
    }
  })
}

function jobOf(plan: Plan, received: Received, server: string): Job {
  const { text, value: number, grant } = received.message
  const [request = 0, hop = 0] = text.split(' ').map(Number)
  const step = plan.requests[request]?.hops[hop] as Hop
  const pages = (grant?.length ?? 0) / PAGE_BYTES
  return { ...received, request, at: { number, hop, server }, pages, step }
}

/** The first server has no `caller`, so no two servers wait for each other. */
function* serve(cast: Cast, job: Job, start: number, caller: Caller | null): Step<void> {
  const { step, at, request, from } = job
  if (step.waitMs > 0) yield* Delay(fromMs(step.waitMs))
  const written = step.move ? yield* move(job, step.move, start) : 0
  if (caller && step.asks !== undefined) yield* caller.send(step.asks)
  const next = cast.plan.requests[request]?.hops[at.hop + 1]
  const passed = message(Request.other, at.number, `${request} ${at.hop + 1}`, job.message.grant)
  if (!next || !(yield* Forward(passed, from, cast.pidOf(next.to))))
    yield* reply(job, start, written)
}

/** Returns how many of the sender's pages it has written. */
function* move(job: Job, way: 'to' | 'from', start: number): Step<number> {
  const { at, from, pages, message: request } = job
  if (!request.grant) return 0
  const { start: there, length } = request.grant
  const beganNs = yield* GetTime()
  yield* fill(start, pages, way === 'to' ? tagOf(at.number, at.hop) : 0)
  const result =
    way === 'to'
      ? yield* MoveTo(from, there, start, length)
      : yield* MoveFrom(from, start, there, length)
  if (result !== 'done') return 0
  yield* note({ is: 'moved', ...at, beganNs, tags: yield* tagsAt(start, pages) })
  return way === 'to' ? pages : 0
}

function* reply(
  { at, from, step, message: request }: Job,
  start: number,
  written: number,
): Step<void> {
  const tag = tagOf(at.number, at.hop)
  const answer = (pages: number) => message(Result.ok, at.number, `${tag} ${pages}`)
  if (step.repliesWithSegment && request.grant) {
    yield* fill(start, 1, tag)
    const told = answer(Math.max(1, written))
    if (yield* ReplyWithSegment(told, from, request.grant.start, start, PAGE_BYTES)) return
  }
  yield* Reply(answer(written), from)
}
