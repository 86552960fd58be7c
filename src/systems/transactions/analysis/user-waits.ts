/** What each call of a user's transaction waits for, as time goes on. */

import type { Lesson, Packet, RecordIndex, Wait } from '../../../analysis/api.ts'
import { fewOrCounted, groupBy, hostName, pushTo } from '../../../analysis/api.ts'
import { itemsAmong, participantOfItem } from '../records.ts'
import { type Deadlock, partnersIn } from './deadlocks.ts'
import { endsTransaction, type UserCall } from './user-calls.ts'

/** The state of one transaction at all its sites. */
class Progress {
  readonly coordinator: string
  /** What its client waits for, until the voting begins. */
  client: string
  /** The participants to which the client has sent an operation. */
  readonly sites = new Set<string>()
  readonly states = new Map<string, string>()
  /** Undefined until the voting begins. */
  voted: Set<string> | undefined
  isRefused = false
  decision: 'commit' | 'abort' | undefined
  /** The coordinator has crashed since the transaction began. */
  isForgotten = false
  isDown = false
  /** The other transactions of its present deadlock. */
  partners = ''
  /** That deadlock, in the same words for each of its transactions. */
  sentence = ''

  constructor(coordinator: string) {
    this.coordinator = coordinator
    this.client = `waits for ${coordinator} to begin it`
  }

  private sitesThatAre(...states: readonly string[]): string {
    const sites = [...this.sites].filter((site) => states.includes(this.states.get(site) ?? ''))
    return sites.length > 0 ? fewOrCounted(sites.sort(), 'participants') : ''
  }

  clientWords(): string {
    return this.partners ? `${this.client}, in a deadlock with ${this.partners}` : this.client
  }

  words(): string {
    const { coordinator, decision, voted } = this
    const doubting = this.sitesThatAre('prepared')
    if (doubting && this.isDown) return `is blocked until ${coordinator} restarts`
    if (doubting && decision) return `waits for ${doubting} to ${decision}`
    if (doubting && this.isForgotten) return `waits for ${doubting} to ask ${coordinator}`
    const active = this.sitesThatAre('active')
    // A participant that has been asked for its vote may still prepare, so it is not known to abort.
    if (this.isForgotten && voted && !decision && active)
      return `has lost its coordinator ${coordinator}`
    if (this.isForgotten || decision) return active ? `waits for ${active} to abort` : 'is ending'
    if (!voted) return this.clientWords()
    const missing = [...this.sites].filter((site) => !voted.has(site))
    if (missing.length > 1) return `waits for ${missing.length} votes`
    if (missing.length > 0) return `waits for ${missing[0]}’s vote`
    return `waits for ${coordinator} to ${this.isRefused ? 'decide' : 'log COMMIT'}`
  }
}

interface Change {
  readonly at: RecordIndex
  readonly apply: (progress: Progress) => unknown
}

/** Collects the changes of each transaction, by its id. */
type Add = (id: string, at: RecordIndex, apply: Change['apply']) => void

function addMessages({ trace, packets, processes }: Lesson, add: Add): void {
  const sites = processes('commit-participant').map((each) => hostName(trace, each))
  const participants = [...new Set(sites)]
  const prepares = new Map<number, Packet>()
  for (const packet of packets) {
    const { code, value, text, sent, exchange, isRetransmission } = packet
    if (code === 'prepare') prepares.set(exchange, packet)
    const item = text.charAt(0)
    if (code === 'update' && !isRetransmission && itemsAmong(participants.length).includes(item))
      add(`T${value}`, sent, (progress) => {
        const site = participants[participantOfItem(item, participants.length)] ?? ''
        progress.sites.add(site)
        progress.client = `waits for ${site} to ${text.includes('=') ? 'write' : 'read'} ${item}`
      })
    const prepare = ['yes', 'no', 'read only'].includes(code) && prepares.get(exchange)
    const arrival = packet.arrivals.find(({ lost }) => !lost)
    if (prepare && arrival)
      add(`T${prepare.value}`, arrival.at, (progress) => {
        progress.voted?.add(hostName(trace, packet.from))
        progress.isRefused ||= code === 'no'
      })
  }
  const endings = groupBy(
    packets.filter(({ code }) => code === 'commit transaction' || code === 'abort'),
    ({ value }) => `T${value}`,
  )
  for (const [id, [first]] of endings)
    if (first)
      add(id, first.sent, (progress) => {
        progress.client = `waits for ${progress.coordinator} to end it`
      })
}

function addLockWaits({ records }: Lesson, add: Add): void {
  const waiting = new Map<number, string>()
  let process = 0
  for (const record of records('lockAwaited', 'lockWaitsFor', 'lockGranted')) {
    const tell = (id: string | undefined, words: string): void =>
      add(id ?? '', record.index, (progress) => {
        progress.client = words
      })
    if (record.type === 'lockAwaited') process = record.waiter
    else if (record.type === 'lockGranted')
      tell(waiting.get(record.holder), `waits for ${record.host}’s reply`)
    else {
      waiting.set(process, `T${record.waiter}`)
      tell(waiting.get(process), `waits for the lock on ${record.name}`)
    }
  }
}

function addDeadlocks(lesson: Lesson, deadlocks: readonly Deadlock[], add: Add): void {
  for (const deadlock of deadlocks)
    for (const id of deadlock.cycle) {
      const partners = partnersIn(lesson, deadlock, id)
      const sentence = `${partnersIn(lesson, deadlock, '')} wait for each other in a deadlock`
      add(id, deadlock.at, (progress) => Object.assign(progress, { partners, sentence }))
      if (deadlock.end)
        add(id, deadlock.end, (progress) => Object.assign(progress, { partners: '', sentence: '' }))
    }
}

function addSites({ records }: Lesson, add: Add): void {
  for (const record of records('change:branchState', 'recovered', 'commitBegun', 'decided'))
    add(record.name, record.index, (progress) => {
      if (record.type === 'commitBegun') progress.voted = new Set()
      else if (record.type === 'recovered') progress.states.set(record.host, record.state)
      else if (record.type !== 'decided') progress.states.set(record.host, record.after)
      else if (record.host === progress.coordinator) progress.decision = record.decision
    })
}

function outagesOf({ records }: Lesson, { start }: UserCall): Change[] {
  return records('crash', 'reboot')
    .filter(({ host, index }) => host === start.host && index > start.index)
    .map(({ type, index }) => ({
      at: index,
      apply: (progress) => Object.assign(progress, { isForgotten: true, isDown: type === 'crash' }),
    }))
}

/** Returns a function that lists the waits of a call. */
export function userWaitsOf(
  lesson: Lesson,
  deadlocks: readonly Deadlock[],
): (call: UserCall) => Wait[] {
  const changes = new Map<string, Change[]>()
  const add: Add = (id, at, apply) => pushTo(changes, id, { at, apply })
  for (const collect of [addMessages, addLockWaits, addSites]) collect(lesson, add)
  addDeadlocks(lesson, deadlocks, add)
  return (call) => {
    const { start, tid } = call
    const progress = new Progress(start.host)
    const own = [...(changes.get(`T${tid}`) ?? []), ...outagesOf(lesson, call)]
    const waits: Wait[] =
      start.transaction === 0 ? [{ at: start.index, words: progress.client }] : []
    for (const { at, apply } of own.sort((a, b) => a.at - b.at)) {
      apply(progress)
      const words = endsTransaction(call) ? progress.words() : progress.clientWords()
      const { sentence } = progress
      if (at > start.index && words !== waits.at(-1)?.words)
        waits.push({ at, words, ...(sentence && { sentence }) })
    }
    return waits
  }
}
