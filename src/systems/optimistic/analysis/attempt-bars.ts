/** A bar for each attempt of a clerk. It commits when the block server links its version to the chain. */

import type {
  BarState,
  DeclaredBar,
  EntityId,
  Lesson,
  LessonRecord,
  Packet,
  RecordIndex,
  Stretch,
} from '../../../analysis/api.ts'
import { addStretch, hostName, NONE, revealing, underWay } from '../../../analysis/api.ts'
import { withRetry } from '../../../analysis/wording/transaction-names.ts'
import { type Link, linksOf } from './links.ts'

const KINDS = [
  'bookingBegun',
  'treeCreated',
  'received',
  'treeConflict',
  'treeOvertaken',
  'bookingEnded',
  'crash',
] as const
const REQUESTS: readonly string[] = ['commit tree', 'put block', 'test-and-set', 'set successor']

interface Attempt extends DeclaredBar {
  readonly number: number
  readonly clerk: string
  readonly stretches: Stretch[]
  server?: string
  /** Known once it has been asked to link the version. After a crash, it may recover a half-written link. */
  blockServer?: string | undefined
  /** How far its COMMIT has come. */
  request?: 'sent' | 'received'
  end: RecordIndex
  commitPoint?: RecordIndex
}

const COMMITTING = underWay('timer', 'committing')
const aborted = (reason: string): BarState => revealing('loss', `aborted: ${reason}`, 'aborted')
const unknown = (reason: string): BarState =>
  revealing('timer', `outcome unknown: ${reason}`, 'outcome unknown')

function enter(attempt: Attempt | undefined, at: RecordIndex, state: BarState): void {
  if (attempt?.end !== NONE) return
  addStretch(attempt.stretches, at, state)
  if (state.tone === 'reply' || state.tone === 'loss') attempt.end = at
}

function pagesOf(range: string): string {
  const [first = 0, count = 1] = range.split(' ').map(Number)
  return count > 1 ? `p${first}–p${first + count - 1}` : `p${first}`
}

/** A commit that is under way may succeed without its clerk, and even without its server. */
function afterCrash(
  { clerk, server, blockServer, request }: Attempt,
  host: string,
): BarState | undefined {
  const reason = `${host} crashed`
  if (host === blockServer) return unknown(reason)
  if (host === server) return (request === 'received' ? unknown : aborted)(reason)
  return host === clerk && request !== 'received'
    ? (request ? unknown : aborted)(reason)
    : undefined
}

class Reader {
  readonly all: Attempt[] = []
  private transactions = 0
  private readonly byClerk = new Map<EntityId, Attempt>()
  /** By the exchange of its COMMIT, and by the server's thread that has received that. */
  private readonly committing = new Map<EntityId, Attempt | undefined>()
  private readonly byRoot = new Map<number, Attempt | undefined>()
  private readonly versions: ReadonlyMap<number, string>
  private readonly validates: boolean
  private readonly blockServer: string | undefined

  constructor(lesson: Lesson, versions: ReadonlyMap<number, string>) {
    const { setup, trace } = lesson
    this.blockServer = lesson.processes('tree-block-server').map((each) => hostName(trace, each))[0]
    this.validates = !Object.values(setup.programs ?? {}).some(
      ({ args }) => args.validation === 'off' || args.merge === 'off',
    )
    this.versions = versions
  }

  link({ type, index, host, successor }: Link): void {
    const attempt = this.byRoot.get(successor)
    if (attempt) attempt.commitPoint ??= index
    const outcome = `committed as ${this.versions.get(successor)}`
    const recovered = type === 'linkRecovered' ? [`${outcome}: ${host} has recovered its link`] : []
    enter(attempt, index, revealing('reply', ...recovered, outcome, 'committed'))
  }

  send({ code, from, exchange, text, sent }: Packet): void {
    const [attempt, served] = [this.byClerk.get(from), this.committing.get(from)]
    if (code === 'put block') {
      if (served?.stretches.at(-1)?.words[0] === 'validating') enter(served, sent, COMMITTING)
    } else if (code !== 'commit tree') {
      if (served) served.blockServer = this.blockServer
      this.byRoot.set(Number(text), served)
    } else if (attempt) {
      attempt.request ??= 'sent'
      this.committing.set(exchange, attempt)
    }
  }

  add(record: LessonRecord<(typeof KINDS)[number]>): void {
    const { type, index, entity, host } = record
    if (type === 'bookingBegun') this.begin(record)
    else if (type === 'treeCreated') {
      const [attempt, base] = [this.byClerk.get(record.client), this.versions.get(record.base)]
      if (attempt) attempt.server = host
      enter(attempt, index, underWay('muted', ...(base ? [`working on ${base}`] : []), 'working'))
    } else if (type === 'received') {
      const attempt = this.committing.get(entity)
      // A restarted server may get the COMMIT again, but no longer has the version.
      if (attempt?.request !== 'sent') return
      attempt.request = 'received'
      this.committing.set(record.receiver, attempt)
      enter(attempt, index, COMMITTING)
    } else if (type === 'treeConflict')
      enter(this.committing.get(entity), index, aborted(`conflict on ${pagesOf(record.pages)}`))
    else if (type === 'treeOvertaken') {
      if (this.validates) enter(this.committing.get(entity), index, underWay('timer', 'validating'))
    } else if (type === 'bookingEnded') this.end(record)
    else
      for (const attempt of this.byClerk.values()) {
        const state = afterCrash(attempt, host)
        if (state) enter(attempt, index, state)
      }
  }

  /** The auditor's round is 0. It only reads, and never commits. */
  private begin({ entity, host, index, round, attempt: nth }: LessonRecord<'bookingBegun'>): void {
    if (round === 0) return
    const number = (nth > 1 && this.byClerk.get(entity)?.number) || ++this.transactions
    const name = withRetry(`${host}’s T${number}`, nth - 1)
    const attempt: Attempt = {
      kind: 'transaction',
      name,
      number,
      clerk: host,
      stretches: [],
      end: NONE,
    }
    this.all.push(attempt)
    this.byClerk.set(entity, attempt)
    enter(attempt, index, underWay('muted', 'starting'))
  }

  private end({ entity, host, index, outcome }: LessonRecord<'bookingEnded'>): void {
    const attempt = this.byClerk.get(entity)
    if (outcome === 'unknown') enter(attempt, index, unknown(`${host}’s COMMIT call failed`))
    else if (outcome === 'failed') enter(attempt, index, aborted('a call failed'))
    else if (outcome === 'abandoned')
      enter(attempt, index, revealing('loss', `aborted by ${host}`, 'aborted'))
  }
}

/** `versions` has the names of the committed versions, by root block. */
export function attemptBars(lesson: Lesson, versions: ReadonlyMap<number, string>): DeclaredBar[] {
  const reader = new Reader(lesson, versions)
  const requests = lesson.packets
    .filter(({ code, isReply }) => !isReply && REQUESTS.includes(code))
    .map((packet) => ({ index: packet.sent, packet }))
  const links = linksOf(lesson).map((link) => ({ index: link.index, link }))
  const events = [...requests, ...links, ...lesson.records(...KINDS)]
  for (const event of events.sort((a, b) => a.index - b.index))
    if ('packet' in event) reader.send(event.packet)
    else if ('link' in event) reader.link(event.link)
    else reader.add(event)
  return reader.all
}
