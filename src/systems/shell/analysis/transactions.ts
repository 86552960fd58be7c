/** The transactions of a session, each from `begin` or its first read to its outcome. */
import type {
  EntityId,
  Lesson,
  LessonRecord,
  LessonRun,
  Packet,
  RecordIndex,
  Trace,
} from '../../../analysis/api.ts'
import { cached, countWhile, groupBy, NONE, pushTo, recordsOf } from '../../../analysis/api.ts'
import { OF_SETUP, withRetry } from '../../../analysis/wording/transaction-names.ts'
import { isDeletion } from './deletions.ts'
import { baseName, commandOf, commandTopic, listOrCount } from './work.ts'

type Read = LessonRecord<'quorumReadEnded' | 'changeReads'>

export interface Transaction {
  /** T1, T2, … in the order of the session. */
  readonly name: string
  readonly topic: string
  /** The coordinator's name for each attempt to commit it, such as T704. */
  readonly ids: string[]
  /** The command that commits it, or else the one that begins it. */
  command: number
  readonly process: EntityId
  /** Where its program runs. */
  readonly host: string
  coordinator: string
  /** The user has typed `begin`. */
  readonly isExplicit: boolean
  readonly from: RecordIndex
  /** When its changes are first sent to the servers, or NONE. */
  proposed: RecordIndex
  /** NONE while it has no outcome. */
  to: RecordIndex
  outcome?: 'committed' | 'aborted' | undefined
  readonly reads: Read[]
  /** The files that it changes. */
  paths: string[]
  /** Their names. Two files with the same name keep their paths. */
  writes: string[]
  /** Those of its writes that are deletions. */
  deletes: string[]
  readonly votes: LessonRecord<'voted'>[]
  readonly decisions: LessonRecord<'decided'>[]
  /** The first write by another transaction to a file that this one has read. */
  stale?: LessonRecord<'replicaStored'> | undefined
}

const KINDS = [
  'commandBegun',
  'workspaceOpened',
  'workspaceClosed',
  'quorumReadBegun',
  'quorumReadEnded',
  'changeProposed',
  'changeReads',
  'changeWrites',
  'voted',
  'decided',
  'replicaStored',
  'processDestroyed',
  'crash',
] as const
type Relevant = LessonRecord<(typeof KINDS)[number]>

class Reader {
  readonly all: Transaction[] = []
  readonly byId = new Map<string, Transaction>()
  private readonly trace: Trace
  /** How many of them a scenario's setup has begun. */
  private inSetup = 0
  /** By process: the transaction that it may still continue. */
  private readonly current = new Map<EntityId, Transaction>()
  /** By process: what it has read outside an explicit transaction. */
  private readonly reading = new Map<EntityId, { from: RecordIndex; reads: Read[] }>()

  constructor(trace: Trace) {
    this.trace = trace
  }

  private nextName(from: RecordIndex): string {
    const { trace, all } = this
    if (trace.time(from) >= trace.setupEndNs) return `T${all.length - this.inSetup + 1}`
    return ++this.inSetup > 1 ? `${OF_SETUP}#${this.inSetup}` : OF_SETUP
  }

  private open({ entity, host, index }: Relevant, isExplicit: boolean): Transaction {
    const { from = index, reads = [] } = this.reading.get(entity) ?? {}
    const number = this.all.length + 1
    const transaction = {
      name: this.nextName(from),
      topic: `transaction ${number}`,
      command: commandOf(this.trace, entity, index),
      process: entity,
      host,
      coordinator: host,
      isExplicit,
      from,
      reads,
      proposed: NONE,
      to: NONE,
      ids: [],
      paths: [],
      writes: [],
      deletes: [],
      votes: [],
      decisions: [],
    }
    this.all.push(transaction)
    this.current.set(entity, transaction)
    this.reading.delete(entity)
    return transaction
  }

  /** After a lock or a lost vote, the same changes are proposed again. */
  private propose(record: LessonRecord<'changeProposed'>): void {
    const { entity, index } = record
    const known = this.current.get(entity)
    const transaction = known && known.outcome !== 'committed' ? known : this.open(record, false)
    transaction.ids.push(`T${record.transaction}`)
    this.byId.set(`T${record.transaction}`, transaction)
    Object.assign(transaction, {
      command: commandOf(this.trace, entity, index),
      coordinator: this.trace.localName(this.trace.parentOf(record.coordinator)),
      proposed: Math.min(index, transaction.proposed),
      to: NONE,
      outcome: undefined,
      paths: [],
      deletes: [],
    })
  }

  private end(transaction: Transaction | undefined, at: RecordIndex, commits: boolean): void {
    if (transaction?.to !== NONE) return
    transaction.to = at
    transaction.outcome = commits ? 'committed' : 'aborted'
  }

  /** A transaction dies with its program, unless its servers have begun to vote. */
  private abandon(record: LessonRecord<'crash' | 'processDestroyed'>): void {
    const hit =
      record.type === 'crash'
        ? [...this.current.values()].filter(({ host }) => host === record.host)
        : [this.current.get(record.entity)]
    for (const each of hit) {
      if (!each) continue
      this.current.delete(each.process)
      const isVoting = votedIds(this.trace).has(each.ids.at(-1) ?? '')
      if (!isVoting) this.end(each, record.index, false)
    }
  }

  add(record: Relevant): void {
    const { type, entity, index } = record
    const own = this.current.get(entity)
    if (type === 'workspaceOpened' && record.depth === 1) this.open(record, true)
    else if (type === 'workspaceClosed' && record.depth === 1) {
      this.current.delete(entity)
      if (own && inDoubt(own, index).length === 0) this.end(own, index, record.wasCommitted)
    } else if (type === 'commandBegun') {
      this.current.delete(entity)
      this.reading.delete(entity)
    } else if (type === 'quorumReadBegun' && !own?.isExplicit) {
      this.current.delete(entity)
      if (!this.reading.has(entity)) this.reading.set(entity, { from: index, reads: [] })
    } else if (type === 'quorumReadEnded') (own ?? this.reading.get(entity))?.reads.push(record)
    else if (type === 'changeProposed') this.propose(record)
    else if (type === 'changeReads' && !own?.reads.some(({ path }) => path === record.path))
      own?.reads.push(record)
    else if (type === 'changeWrites' && own) {
      own.paths.push(record.path)
      if (isDeletion(this.trace, index)) own.deletes.push(record.path)
    } else if (type === 'voted') this.byId.get(record.name)?.votes.push(record)
    else if (type === 'decided') {
      const transaction = this.byId.get(record.name)
      transaction?.decisions.push(record)
      if (transaction?.ids.at(-1) === record.name)
        this.end(transaction, index, record.decision === 'commit')
    } else if (type === 'crash' || type === 'processDestroyed') this.abandon(record)
  }
}

const votedIds = cached(
  (trace: Trace) => new Set(recordsOf(trace, ['voted']).map(({ name }) => name)),
)

const read = cached((trace: Trace) => {
  const reader = new Reader(trace)
  const stored = new Map<string, LessonRecord<'replicaStored'>[]>()
  for (const record of recordsOf(trace, KINDS))
    if (record.type === 'replicaStored') pushTo(stored, record.path, record)
    else reader.add(record)
  for (const transaction of reader.all) {
    const { paths, deletes } = transaction
    const nameOf = (path: string): string =>
      paths.some((each) => each !== path && baseName(each) === baseName(path))
        ? path
        : baseName(path)
    Object.assign(transaction, { writes: paths.map(nameOf), deletes: deletes.map(nameOf) })
    if (transaction.outcome === 'committed') continue
    const [first] = transaction.reads
      .flatMap(
        ({ path, version }) =>
          stored.get(path)?.find((each) => Math.abs(each.version) > version) ?? [],
      )
      .sort((a, b) => a.index - b.index)
    if (first && first.index < transaction.to) transaction.stale = first
  }
  return reader
})

export const transactionsOf = (trace: Trace): readonly Transaction[] => read(trace).all

export const transactionWithId = (trace: Trace, id: string): Transaction | undefined =>
  read(trace).byId.get(id)

const idsPutToVote = cached(
  (trace: Trace) => new Set(recordsOf(trace, ['commitBegun']).map(({ name }) => name)),
)

/** The outcome of a vote is final, so the attempt that follows one has a name of its own. */
export function attemptName(trace: Trace, id: string): string {
  const { name = id, ids = [] } = transactionWithId(trace, id) ?? {}
  const earlier = ids.slice(0, ids.indexOf(id))
  return withRetry(name, earlier.filter((each) => idsPutToVote(trace).has(each)).length)
}

/** The name of the last attempt that has been proposed within `prefix` records. */
export function attemptNameAt(
  trace: Trace,
  { name, ids, proposed }: Transaction,
  prefix: number,
): string {
  if (ids.length < 2) return name
  const id = recordsOf(trace, ['changeProposed'], proposed, prefix - 1)
    .map(({ transaction }) => `T${transaction}`)
    .findLast((each) => ids.includes(each))
  return id ? attemptName(trace, id) : name
}

const isUndecided = (
  vote: LessonRecord<'voted'>,
  decisions: Transaction['decisions'],
  prefix: number,
): boolean =>
  vote.index < prefix &&
  vote.vote === 'yes' &&
  !decisions.some(
    ({ host, name, index }) => host === vote.host && name === vote.name && index < prefix,
  )

/** The servers that have voted YES and do not know the decision, after `prefix` records. */
export const inDoubt = ({ votes, decisions }: Transaction, prefix: number): string[] =>
  votes.filter((vote) => isUndecided(vote, decisions, prefix)).map(({ host }) => host)

/** By the path that is to change: each YES, and the record at which its server knows the decision. */
const doubtsAbout = cached((trace: Trace) => {
  const doubts = new Map<string, { server: string; from: RecordIndex; to: number }[]>()
  for (const { paths, votes, decisions } of transactionsOf(trace))
    for (const { vote, host, name, index } of votes) {
      if (vote !== 'yes') continue
      const decided = decisions.find((each) => each.host === host && each.name === name)
      const doubt = { server: host, from: index, to: decided?.index ?? Infinity }
      for (const path of paths) pushTo(doubts, path, doubt)
    }
  return doubts
})

/** Such a server has the file's next version in its log, so its older copy does not count as stale. */
export const isInDoubtAbout = (
  trace: Trace,
  server: string,
  path: string,
  prefix: number,
): boolean =>
  (doubtsAbout(trace).get(path) ?? []).some(
    (each) => each.from < prefix && prefix <= each.to && each.server === server,
  )

const allStops = cached((trace: Trace) => recordsOf(trace, ['inquiriesStopped']))

/** A server in doubt stops asking for the decision after a few rounds, until a request meets its lock. */
export const stoppedInquiries = (
  trace: Trace,
  { ids }: Transaction,
): LessonRecord<'inquiriesStopped'>[] => allStops(trace).filter(({ name }) => ids.includes(name))

/**
 * How the user ends a doubt about which servers have stopped asking. Empty if there is none after `prefix` records.
 * A read needs only a majority, so it may never meet the lock of a few servers. A server that restarts always asks.
 */
export function remedyAt(
  { trace, setup }: LessonRun,
  transaction: Transaction,
  prefix: number,
  isDown: (machine: string) => boolean,
): string {
  const { paths, coordinator } = transaction
  const stops = stoppedInquiries(trace, transaction).filter(({ index }) => index < prefix)
  const servers = [...new Set(inDoubt(transaction, prefix))].filter((server) =>
    stops.some(({ host }) => host === server),
  )
  if (servers.length === 0) return ''
  const asks = (names: readonly string[]): string =>
    `${listOrCount(names, 'servers')}, ${names.length > 1 ? 'they ask' : 'it asks'} ${coordinator} again.`
  const running = servers.filter((server) => !isDown(server))
  if (running.length === 0) return `If you restart ${asks(servers)}`
  const isEverywhere = setup.hosts.every(
    ({ role, name }) => role !== 'file-server' || servers.includes(name),
  )
  if (isEverywhere && paths[0])
    return `Reading ${paths[0]} with cat makes the servers ask ${coordinator} again.`
  return `If you crash and restart ${asks(running)}`
}

/** On a pool machine the program's own bar shows the time before the write, and several compilers would fill every track. */
export const startOf = ({ host, coordinator, stale, from, proposed }: Transaction): RecordIndex =>
  host !== coordinator && !stale ? proposed : from

/** Such as `write b and delete a`, given the verb for the files that stay. */
export function changesOf({ writes, deletes }: Transaction, verb: string): string {
  const kept = writes.filter((file) => !deletes.includes(file))
  const parts = [
    ...(kept.length > 0 ? [`${verb} ${listOrCount(kept, 'files')}`] : []),
    ...(deletes.length > 0 ? [`delete ${listOrCount(deletes, 'files')}`] : []),
  ]
  return parts.join(' and ')
}

const forcesOf = cached((trace: Trace) =>
  groupBy(recordsOf(trace, ['logForced']), ({ host }) => host),
)

/** When a server hears the decision and begins to log it. Its `decided` record follows once that is on its disk. */
export function heardAt(
  trace: Trace,
  voted: RecordIndex,
  decided: LessonRecord<'decided'>,
): RecordIndex {
  const { host, name, decision, index } = decided
  const entry = `${name} ${decision}`
  const forces = forcesOf(trace).get(host) ?? []
  const until = (last: RecordIndex): number => countWhile(forces, (each) => each.index <= last)
  const between = forces.slice(until(voted - 1), until(index))
  return between.findLast(({ contents }) => contents.startsWith(entry))?.index ?? index
}

/** Stored steps may name a transaction by its coordinator's number. */
export const transactionTopics = ({ ids, topic }: Transaction): string[] => [...ids, topic]

export const isCommitProtocol = ({ program }: Packet): boolean =>
  program === 'file-coordinator' || program === 'file-watcher'

/** The transaction that an exchange belongs to, given its first packet. */
export const transactionFinder = cached((trace: Trace) => {
  const byProcess = groupBy(transactionsOf(trace), ({ process }) => process)
  return (packet: Packet): Transaction | undefined => {
    const { exchange, value, sent, request } = packet
    if (isCommitProtocol(packet)) return transactionWithId(trace, `T${value}`)
    const begun = byProcess.get(trace.parentOf(exchange))?.findLast(({ from }) => from < sent)
    return begun && sent < begun.to && request !== 'put text' ? begun : undefined
  }
})

/** What a user can select to see only its messages: the command, and the transaction if there is one. */
export const packetTopics = cached(({ trace, packets }: Lesson) => {
  const transactionOf = transactionFinder(trace)
  const requests = new Map(packets.toReversed().map((packet) => [packet.exchange, packet]))
  const topicsOf = cached((request: Packet): readonly string[] => {
    const transaction = transactionOf(request)
    const command =
      transaction && isCommitProtocol(request)
        ? transaction.command
        : commandOf(trace, trace.parentOf(request.exchange), request.sent)
    return [commandTopic(command), ...(transaction ? transactionTopics(transaction) : [])]
  })
  return ({ exchange }: Packet) => topicsOf(requests.get(exchange) as Packet)
})
