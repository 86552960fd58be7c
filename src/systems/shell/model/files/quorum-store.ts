/** The client of the file servers: majority reads, and writes committed on a majority by two-phase commit (Gifford 1979). */

import type { LateReply, Pid, Step } from '../../../../simulation/kernel/api.ts'
import {
  Because,
  Delay,
  Emit,
  machineOf,
  message,
  NS_PER_MS,
  Random,
  Result,
  Send,
} from '../../../../simulation/kernel/api.ts'
import { FileError, type FileErrorCode } from '../../../files/model/file-client.ts'
import { sitesText, withSite } from '../../../transactions/model/commitment/transaction.ts'
import { FAILS, Rule } from '../../records.ts'
import { Request } from '../protocol.ts'
import { failureRule, type Refusals, whyFailed } from '../reasons.ts'
import { gather, type Rpc } from '../rpc.ts'
import type { Session } from '../session.ts'
import { baseName, type Change, type Entry, type EntryVersion, type Store } from './store.ts'

/** A part of the name space, kept by one group of servers. */
export interface Volume {
  readonly prefix: string
  readonly group: Pid
  readonly copies: number
  readonly quorum: number
  /** Servers that answered last time. A wrong hint costs time, never correctness. */
  hints: readonly Pid[]
}

export interface ReplicaReply<T> {
  /** Votes are counted by replica, so one that moves to another server cannot vote twice. */
  readonly replica: number
  readonly value: T
  /** Only from a server whose log is damaged. */
  readonly isRecovering?: true
}

interface Query {
  readonly code: number
  readonly body: unknown
  readonly path: string
  readonly replyBytes?: number
}

interface Votes<T> {
  readonly replies: Map<number, { readonly server: Pid; readonly value: T }>
  error: FileErrorCode
  detail?: string
}

type Failure = Refusals & Partial<Pick<Votes<unknown>, 'replies'>>

/** With the backoff, about six seconds: long enough for an abandoned transaction to time out. */
const LOCKED_ATTEMPTS = 24

/** The other servers may still form a majority, so their reasons matter more. */
const OF_ONE_SERVER: readonly FileErrorCode[] = ['recovering', 'logFull']

export class QuorumStore implements Store {
  /** In a network operating system, the only server to ask: the one that the user named. */
  host = ''
  private readonly rpc: Rpc
  private readonly volumes: readonly Volume[]
  private readonly session: Session

  constructor(rpc: Rpc, session: Session) {
    this.rpc = rpc
    this.volumes = session.volumes
    this.session = session
  }

  volumeOf(path: string): Volume {
    return this.volumes.findLast(({ prefix }) => path.startsWith(prefix)) as Volume
  }

  *locate(volume: Volume): Step<LateReply[]> {
    yield* Emit('serversSought', {})
    const replies = yield* gather(
      volume.group,
      message(Request.locateServer, 0, this.host),
      volume.copies,
    )
    if (this.host && replies.length === 0) throw new FileError('unreachable', this.host)
    if (!this.host && 2 * replies.length > volume.copies && replies.length < volume.copies)
      yield* Because(
        `goes on with ${replies.length} of the ${volume.copies} file servers`,
        'they are a majority, and no other has answered in time',
        Rule.search,
      )
    volume.hints = replies.map(({ from }) => from)
    return replies
  }

  *get(path: string): Step<Entry> {
    yield* Emit('quorumReadBegun', { path })
    const replies = yield* this.fromQuorum<Entry>(this.volumeOf(path), {
      code: Request.readEntry,
      body: path,
      path,
      replyBytes: 480,
    })
    const newest = replies
      .map(({ value }) => value)
      .reduce((a, b) => (b.version > a.version ? b : a))
    yield* Emit('quorumReadEnded', { version: newest.version, path })
    const label = baseName(path)
    for (const { server, value } of replies) {
      if (value.version === newest.version) continue
      const { ok } = yield* this.rpc.call(server, Request.installEntry, newest, { label })
      if (ok)
        yield* Because(
          'repairs a replica',
          `${machineOf(server)} had missed v${newest.version} of ${label}`,
          Rule.repair,
        ).concludes()
    }
    return newest
  }

  *children(path: string): Step<readonly EntryVersion[]> {
    const replies = yield* this.fromQuorum<EntryVersion[]>(this.volumeOf(`${path}/`), {
      code: Request.listEntries,
      body: path,
      path,
      replyBytes: 8192,
    })
    const oldestFirst = replies.flatMap(({ value }) => value).sort((a, b) => a.version - b.version)
    return [...new Map(oldestFirst.map((entry) => [entry.path, entry])).values()]
  }

  *commit(change: Change): Step {
    if (change.writes.length === 0) {
      for (const [volume, body] of this.byVolume(change))
        yield* this.fromQuorum(volume, { code: Request.validateReads, body, path: '' })
      return
    }
    for (let attempt = 1; ; attempt++) {
      const failure = yield* this.tryCommit(change)
      if (failure === null) return
      yield* backOffOrThrow(failure, attempt, '')
    }
  }

  private byVolume({ reads, listed, writes }: Change): (readonly [Volume, Change])[] {
    return this.volumes.flatMap((volume) => {
      const isIn = (path: string): boolean => this.volumeOf(path) === volume
      const part = {
        reads: reads.filter(([path]) => isIn(path)),
        listed: listed.filter((path) => isIn(`${path}/`)),
        writes: writes.filter(({ path }) => isIn(path)),
      }
      return part.reads.length + part.listed.length > 0 ? [[volume, part] as const] : []
    })
  }

  /** The participants are the replicas that accepted the change, so a crashed server blocks nothing. */
  private *tryCommit(change: Change): Step<Failure | null> {
    const { coordinator, program, status, workstation } = this.session
    const { message: begun } = yield* Send(coordinator, message(Request.begin, status, program))
    if (begun?.text === 'fenced') return { error: 'fenced' }
    if (begun?.text === 'io') return { error: 'io', detail: `${workstation} cannot write its log` }
    if (begun?.code !== Result.ok) {
      yield* Because(
        'cannot commit',
        `its coordinator on ${workstation} does not answer`,
        `${FAILS}no coordinator`,
      )
      throw new FileError('unreachable', 'transaction coordinator')
    }
    const tid = begun.value
    yield* Emit('changeProposed', { coordinator, transaction: tid })
    for (const [path, version] of change.reads) yield* Emit('changeReads', { version, path })
    for (const { path, version, type } of change.writes) {
      yield* Emit('changeWrites', { version, path })
      if (type === 'absent')
        yield* Because(
          `proposes to mark ${baseName(path)} as deleted`,
          'without such a mark, a stale replica could bring it back',
          Rule.deletion,
        )
    }
    let sites = 0
    for (const [volume, part] of this.byVolume(change)) {
      const query = {
        code: Request.stageChange,
        body: { tid, workstation, ...part },
        path: part.writes[0]?.path ?? '',
      }
      const { replies, ...failure } = yield* this.poll<number>(volume, query, volume.copies)
      for (const { value: place } of replies.values()) sites = withSite(sites, place)
      if (replies.size >= volume.quorum && failure.error !== 'conflict') continue
      yield* Send(coordinator, message(Request.abortNow, tid, sitesText(sites)))
      return { ...failure, replies }
    }
    const { message: outcome } = yield* Send(
      coordinator,
      message(Request.commit, tid, sitesText(sites)),
    )
    if (outcome?.code === Request.committed) return null
    if (outcome?.code !== Request.aborted) return { error: 'unknown' }
    const { message: confirmed } = yield* Send(coordinator, message(Request.confirmAbort, tid))
    return { error: confirmed?.code === Request.aborted ? 'aborted' : 'unconfirmed' }
  }

  private *fromQuorum<T>(volume: Volume, query: Query): Step<{ server: Pid; value: T }[]> {
    for (let attempt = 1; ; attempt++) {
      const { replies, ...failure } = yield* this.poll<T>(volume, query, volume.quorum)
      if (replies.size >= volume.quorum) return [...replies.values()]
      yield* backOffOrThrow(
        { ...failure, replies },
        attempt,
        this.host ? `${this.host}:${query.path}` : query.path,
      )
    }
  }

  /** Asks the hinted servers, then any others that answer a group query. */
  private *poll<T>(volume: Volume, query: Query, wanted: number): Step<Votes<T>> {
    const silence = volume.copies > 1 ? 'noQuorum' : 'unreachable'
    const votes: Votes<T> = { replies: new Map(), error: silence }
    const answered = new Set<Pid>()
    const options = { label: baseName(query.path), replyBytes: query.replyBytes ?? 0 }
    for (let round = 0; round < 2 && answered.size < volume.copies; round++) {
      if (round > 0) yield* this.locate(volume)
      for (const server of volume.hints.filter((each) => !answered.has(each))) {
        const result = yield* this.rpc.call<ReplicaReply<T>>(
          server,
          query.code,
          query.body,
          options,
        )
        if (
          !result.ok &&
          (result.error === 'unreachable' || (result.error === 'missing' && !this.host))
        ) {
          yield* Emit('hintFailed', { server })
          const lack = result.error === 'missing' ? 'no longer has the files' : 'does not answer'
          yield* Because('skips a file server', `${machineOf(server)} ${lack}`, Rule.skip)
          volume.hints = volume.hints.filter((each) => each !== server)
          continue
        }
        answered.add(server)
        if (result.ok) votes.replies.set(result.body.replica, { server, value: result.body.value })
        else if (!OF_ONE_SERVER.includes(result.error) || votes.error === silence)
          Object.assign(votes, { error: result.error, detail: result.detail })
        if (votes.replies.size >= wanted || votes.error === 'conflict') return votes
      }
    }
    return votes
  }
}

function* backOffOrThrow(failure: Failure, attempt: number, path: string): Step {
  const { error, detail, replies } = failure
  const limits: Partial<Record<Failure['error'], number>> = {
    locked: LOCKED_ATTEMPTS,
    recovering: LOCKED_ATTEMPTS,
    aborted: 5,
    noQuorum: 4,
  }
  if (attempt >= (limits[error] ?? 1)) {
    const servers = [...(replies?.values() ?? [])].map(({ server }) => server)
    yield* Because(
      error === 'conflict' ? 'cannot commit' : 'gives up',
      whyFailed(
        failure,
        servers.map((each) => machineOf(each)),
      ),
      failureRule(error),
    )
    throw new FileError(error === 'unconfirmed' ? 'unknown' : error, path, detail)
  }
  yield* Delay((15 * attempt + (yield* Random(15 * attempt))) * NS_PER_MS)
}
