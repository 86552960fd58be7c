/** Judges a run of the search from its programs' notes and its records. It imports nothing from the kernel. */
import { NS_PER_MS, NS_PER_US } from '../../base/time-units.ts'
import { Faults } from '../../simulation/checks/faults.ts'
import type { FoldContext } from '../../simulation/trace/fold.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { type Entry, numberIn } from './journal.ts'
import { GROUP, HOSTS, type Plan, type Request } from './plan.ts'

export interface Problem {
  readonly kind: string
  readonly says: string
}

interface Send {
  readonly number: number
  readonly request: Request
  readonly exchange: EntityId
  readonly openNs: number
  closeNs: number
  result: string
  /** A frame of it was dropped, by the network or for want of a buffer or an alien. */
  hasLostFrame: boolean
  /** A frame of it was in transit for longer than the retention time. */
  hasLateFrame?: boolean
  queuedNs: number
  /** When each server finished with each hop, or never. */
  readonly receipts: Map<string, number>
  readonly hops: Set<number>
}

type Told<Is extends Entry['is']> = Extract<Entry, { is: Is }>

const NEVER = Number.POSITIVE_INFINITY
const RETENTION_NS = 1000 * NS_PER_MS
/** A rebooted server needs a moment to start and to join its group. */
const START_NS = 20 * NS_PER_MS
const LOGICAL_HOSTS = 32

export class Oracle {
  readonly problems: Problem[] = []
  /** The subjects that the run has reached. */
  readonly reached = new Set<string>()
  private readonly plan: Plan
  private readonly context: FoldContext
  private readonly faults: Faults
  private readonly sends = new Map<number, Send>()
  private readonly byExchange = new Map<EntityId, Send>()
  private readonly admitted = new Set<string>()
  /** The parties that have died and not restarted, and when each was last started again. */
  private readonly absentUntil = new Map<string, number>()
  /** When the latest pause or delay ends. */
  private stalledUntilNs = -NEVER
  private isAuditing = false

  constructor(plan: Plan, context: FoldContext) {
    this.plan = plan
    this.context = context
    this.faults = new Faults(context)
    this.watchSends()
    this.watchLosses()
  }

  private report(kind: string, says: string): void {
    this.problems.push({ kind, says })
  }

  private watchSends(): void {
    const { context, byExchange } = this
    const announced = new Map<EntityId, Told<'sends'>>()
    context.on('note', ({ entity, line, time }) => {
      const entry: Entry = JSON.parse(line)
      if (entry.is === 'sends') announced.set(entity, entry)
      else this.read(entry, time)
    })
    context.on('sendOpen', ({ entity, time }) => {
      const told = announced.get(context.parentOf(entity))
      if (!told) return
      announced.delete(context.parentOf(entity))
      const send: Send = {
        number: told.number,
        request: this.plan.requests[told.request] as Request,
        exchange: entity,
        openNs: time,
        closeNs: NEVER,
        result: '',
        hasLostFrame: false,
        queuedNs: time,
        receipts: new Map(),
        hops: new Set(),
      }
      this.sends.set(send.number, send)
      byExchange.set(entity, send)
    })
    context.on('queued', ({ entity, time }) => {
      const send = byExchange.get(entity)
      if (send) send.queuedNs = time
    })
    // A migrating sender whose old copy dies may still resume, from the state that is on its way.
    context.on('change:awaits', ({ after }) => {
      const send = byExchange.get(after)
      if (send) send.closeNs = NEVER
    })
    context.on('sendClose', ({ entity, result, time }) => {
      const send = byExchange.get(entity)
      if (!send) return
      Object.assign(send, { closeNs: time, result })
      this.reached.add(`result ${result}`)
      if (!['replied', 'crashed', 'destroyed'].includes(result) && !this.mayFail(send))
        this.report('fails-without-cause', `${this.nameOf(send)} returned ${result}.`)
    })
  }

  private watchLosses(): void {
    const { context } = this
    const lose = ({ entity }: { entity: EntityId }): void => {
      const send = this.byExchange.get(context.parentOf(entity))
      if (send) send.hasLostFrame = true
    }
    const sentNs = new Map<EntityId, number>()
    context.on('packetOut', ({ entity, time }) => sentNs.set(entity, time))
    context.on('packetIn', ({ entity, time }) => {
      const send = this.byExchange.get(context.parentOf(entity))
      if (send && time - (sentNs.get(entity) ?? time) > RETENTION_NS) send.hasLateFrame = true
    })
    context.on(['lost', 'overrun', 'frameDropped', 'aliensFull'], lose)
    context.on('aliensFull', ({ receiver }) => {
      this.reached.add('no free alien')
      if (this.isAuditing)
        this.report('alien-leaked', `${context.nameOf(receiver)} had no alien for a newcomer.`)
    })
    context.on('intervention', ({ time, action, amount }) => {
      if (action === 'pause' || action === 'delay')
        this.stalledUntilNs = Math.max(this.stalledUntilNs, time + amount * NS_PER_US)
    })
    const partyOf = (process: EntityId): string => context.localName(process).replace(/#\d+$/, '')
    context.on('processDestroyed', ({ entity, reason }) => {
      if (reason === 'moved') this.reached.add('migration')
      else this.absentUntil.set(partyOf(entity), NEVER)
    })
    context.on('processCreated', ({ entity, time }) => {
      if (this.absentUntil.has(partyOf(entity))) this.absentUntil.set(partyOf(entity), time)
    })
  }

  private nameOf({ number, exchange }: Send): string {
    return `Request ${number} (${this.context.nameOf(exchange)})`
  }

  private read(entry: Exclude<Entry, Told<'sends'>>, time: number): void {
    if (entry.is === 'audit') this.isAuditing = true
    else if (entry.is === 'admitted') this.admitted.add(entry.host)
    else if (entry.is === 'logical hosts') this.countLogicalHosts(entry.made)
    else if (entry.is === 'lookup') this.lookUp(entry)
    else {
      const send = this.sends.get(entry.number) as Send
      if (entry.is === 'received') this.receive(send, entry)
      else if (entry.is === 'finished') send.receipts.set(`${entry.server} ${entry.hop}`, time)
      else if (entry.is === 'moved') this.move(send, entry)
      else if (entry.is === 'rests') this.rest(send, entry)
      else this.answer(send, entry)
    }
  }

  private lookUp({ wanted, found }: Told<'lookup'>): void {
    if (found === wanted) this.reached.add('lookup')
    else this.report('wrong-lookup', `GetPid found ${found} for ${wanted}.`)
  }

  private expectOwnData(send: Send, tags: readonly number[], holder: string): void {
    const foreign = tags.find((tag) => numberIn(tag) !== send.number)
    if (foreign !== undefined)
      this.report('wrong-data', `${this.nameOf(send)}: ${holder} has data of ${numberIn(foreign)}.`)
  }

  private receive(send: Send, { server, hop, tags }: Told<'received'>): void {
    this.expectOwnData(send, tags, server)
    const to = send.request.hops[hop]?.to
    const party = this.plan.servers.find(({ name }) => server.startsWith(`${name}#`))
    if (to === GROUP ? !party?.isMember : party?.name !== to)
      this.report('wrong-receiver', `${this.nameOf(send)} reached ${server} instead of ${to}.`)
    send.hops.add(hop)
    const finishedNs = send.receipts.get(`${server} ${hop}`)
    send.receipts.set(`${server} ${hop}`, NEVER)
    if (finishedNs === undefined) return
    // The known limit: a fault has kept a copy or its answer away for longer than the filter remembers.
    const isForgotten = send.queuedNs >= finishedNs + RETENTION_NS - START_NS
    const wasHeldUp = send.hasLostFrame || send.hasLateFrame || this.stalledUntilNs >= finishedNs
    if (isForgotten && wasHeldUp) this.reached.add('copy after the retention')
    else
      this.report('received-twice', `${this.nameOf(send)} reached ${server} twice at hop ${hop}.`)
  }

  private move(send: Send, { server, tags, beganNs }: Told<'moved'>): void {
    this.reached.add('move')
    this.expectOwnData(send, tags, server)
    // The other transports carry the data with the request and the reply, so their moves cannot fail.
    if (this.plan.dialect === 'v' && beganNs > send.closeNs)
      this.report('old-grant', `${this.nameOf(send)} had ended, but a move by ${server} succeeded.`)
  }

  private rest(send: Send, { before, after }: Told<'rests'>): void {
    if (before.some((tag, page) => tag !== after[page]))
      this.report('old-grant', `${this.nameOf(send)} had ended, but its segment changed.`)
  }

  private answer(send: Send, entry: Told<'answer' | 'further answer'>): void {
    if (entry.echo !== send.number)
      return this.report('wrong-reply', `${this.nameOf(send)} got the answer to ${entry.echo}.`)
    if (entry.is === 'further answer') return void this.reached.add('further reply')
    const { hops } = send.request
    const [tag, pages] = entry.written
    this.expectOwnData(send, entry.tags, 'its sender')
    if (entry.tags.slice(0, pages).some((each) => each !== tag))
      this.report('data-lost', `${this.nameOf(send)} lacks the data that its replier has written.`)
    const isGroup = hops.at(-1)?.to === GROUP
    const route = hops.length > 2 ? 'chain' : hops.length > 1 ? 'Forward' : 'Send'
    this.reached.add(`${route} to a ${isGroup ? 'group' : 'process'}`)
    if (pages > 0 && hops.at(-1)?.repliesWithSegment)
      this.reached.add(`segment from a ${isGroup ? 'member' : 'process'}`)
    if (this.context.nameOf(send.exchange).includes('-thread')) this.reached.add('thread')
    this.reached.add(this.plan.dialect).add(this.plan.network)
  }

  /** Whether anything has happened to this Send, or to one of its receivers, that lets it fail. */
  private mayFail({ request, openNs, result, hasLostFrame, exchange }: Send): boolean {
    const sinceNs = openNs - START_NS
    const receivers = this.plan.servers.filter(({ name, isMember }) =>
      request.hops.some(({ to }) => to === name || (to === GROUP && isMember)),
    )
    const isAbsent = (name: string): boolean => (this.absentUntil.get(name) ?? -NEVER) >= sinceNs
    const isStruck = [...this.absentUntil.keys()].some(
      (party) => isAbsent(party) && receivers.some(({ name }) => party.startsWith(name)),
    )
    const declinedBy = request.hops.at(-1)?.declinedBy
    const isDeclined = this.plan.servers.every(
      ({ name, isMember }) => !isMember || declinedBy?.includes(name),
    )
    const hosts = this.context.setup.hosts.map(({ entity }) => entity)
    if (result === 'staleBinding') return hosts.some((host) => this.faults.isDown(host, 0))
    return (
      hasLostFrame ||
      isStruck ||
      isDeclined ||
      this.stalledUntilNs >= sinceNs ||
      hosts.some(
        (host) =>
          this.faults.isDown(host, sinceNs) || this.faults.areIsolated(exchange, host, sinceNs),
      )
    )
  }

  /** Only the guests' own logical host may be missing, and only while one of them lives. */
  private countLogicalHosts(made: number): void {
    this.reached.add('new logical hosts')
    if (made < LOGICAL_HOSTS - 1)
      this.report('identifier-leaked', `Only ${made} new logical hosts could be made.`)
  }

  /** Judges what is left when the run is over. */
  end(): void {
    for (const send of this.sends.values()) {
      if (send.closeNs === NEVER) this.report('never-ends', `${this.nameOf(send)} never ended.`)
      // A forwarder has received the request, but has left its execution to the last hop.
      if (send.result === 'noSuchProcess' && send.hops.has(send.request.hops.length - 1))
        this.report('denied', `${this.nameOf(send)} returned noSuchProcess, but was received.`)
    }
    const closed = HOSTS.filter((host) => !this.admitted.has(host))
    if (closed.length === 0) this.reached.add('every alien in use')
    else this.report('alien-leaked', `${closed[0]} never admitted all the newcomers.`)
  }
}
