/** The locks on the file servers, and the transactions whose locks or commits get in another's way. */
import type { EntityId, LessonModel, RecordIndex, Trace } from '../../../../analysis/api.ts'
import { cached, groupBy, NONE, recordsOf } from '../../../../analysis/api.ts'
import { barOn } from '../../../../analysis/inside/chart.ts'
import type { Clause } from '../../../../analysis/inside/clauses.ts'
import type { Item } from '../../../../analysis/lesson/model.ts'
import { Kind } from '../../../../simulation/trace/kinds.ts'
import { lockName } from '../../records.ts'
import { isRefusal } from '../message-names.ts'
import {
  attemptName,
  type Transaction,
  transactionFinder,
  transactionWithId,
} from '../transactions.ts'
import { baseName, listOrCount } from '../work.ts'
import type { Message } from './messages.ts'
import type { Extent } from './shared.ts'

/** All that one attempt of a transaction has locked on one server. */
export interface Lock {
  readonly host: string
  readonly holder: Transaction
  /** The attempt, as one of the holder's `ids` and as the page calls it. */
  readonly id: string
  readonly name: string
  /** The files that it writes. It has also locked those that it has read, against writers. */
  readonly paths: string[]
  readonly at: RecordIndex
  end: RecordIndex
}

export const locksOf = cached((trace: Trace): readonly Lock[] => {
  const paths = new Map(
    recordsOf(trace, ['changeWrites']).map(({ path }) => [lockName(path), path]),
  )
  const all: Lock[] = []
  const held = new Map<EntityId, Lock>()
  for (const record of recordsOf(trace, ['change:lockHolder', 'crash'])) {
    const { entity, host, index } = record
    if (record.type === 'crash' || record.after < 0) {
      for (const [item, lock] of held) {
        if (record.type === 'crash' ? lock.host !== host : item !== entity) continue
        lock.end = Math.min(lock.end, index)
        held.delete(item)
      }
      continue
    }
    const id = trace.localName(record.after)
    const holder = transactionWithId(trace, id)
    if (!holder) continue
    const known = [...held.values()].find((each) => each.host === host && each.id === id)
    const lock = known ?? {
      host,
      holder,
      id,
      name: attemptName(trace, id),
      paths: [],
      at: index,
      end: NONE,
    }
    const path = paths.get(record.name)
    if (path) lock.paths.push(path)
    if (!known) all.push(lock)
    held.set(entity, lock)
  }
  return all
})

export const locksAt = (trace: Trace, server: string, prefix: number): Lock[] =>
  locksOf(trace).filter(({ host, at, end }) => host === server && at < prefix && prefix <= end)

export const lockWords = ({ paths, name }: Lock): string =>
  `${listOrCount(paths.map(baseName), 'files') || 'reads'} locked by ${name}`

/** A server's LOCKED or CONFLICT. */
export interface Refusal {
  readonly message: Message
  /** Undefined for a read outside any transaction. */
  readonly refused: Transaction | undefined
  readonly lock?: Lock | undefined
  /** The file that is contested, if the trace tells. */
  readonly path: string | undefined
}

const hasRead = ({ reads }: Transaction, path: string): boolean =>
  reads.some((each) => each.path === path)

export function refusalsAmong(trace: Trace, messages: readonly Message[]): Refusal[] {
  const refusals = messages.filter(({ packet }) => isRefusal(packet) && !packet.isRetransmission)
  const transactionOf = transactionFinder(trace)
  return refusals.map((message) => {
    const { packet, node } = message
    const refused = transactionOf(packet)
    if (packet.text === 'conflict') return { message, refused, path: refused?.stale?.path }
    const asked = messages.find((each) => each.packet.exchange === packet.exchange)?.packet.text
    const contested = ({ paths, holder }: Lock): string | undefined =>
      packet.request === 'read entry'
        ? paths.find((path) => baseName(path) === asked)
        : refused &&
          (paths.find((path) => hasRead(refused, path)) ??
            refused.paths.find((path) => hasRead(holder, path)))
    const replied = trace.recordsOf(packet.exchange).find((at) => trace.kind(at) === Kind.replied)
    const locks = locksAt(trace, node.id, replied ?? packet.sent)
    // The trace does not say which directories a transaction has listed, but a server's only lock must be the cause.
    const lock = locks.find(contested) ?? (locks.length === 1 ? locks[0] : undefined)
    return { message, refused, lock, path: lock && (contested(lock) ?? lock.paths[0]) }
  })
}

function causeOf({ message, refused, lock, path }: Refusal): string {
  const file = path ? baseName(path) : 'a file'
  if (message.packet.text === 'conflict') return `it has a newer version of ${file}`
  if (!lock) return 'another transaction holds a lock'
  const { holder } = lock
  const who = holder === refused ? 'an earlier attempt' : `${holder.coordinator}’s ${lock.name}`
  return `${who} has locked ${file}`
}

function clauseOf(refusal: Refusal): Clause {
  const { at, node, arrivals, packet } = refusal.message
  const what = `${arrivals[0]?.to.name}’s ${packet.request === 'stage' ? 'change' : 'read'}`
  const say: Clause['say'] = (who, form) =>
    `${who} ${form('refuses', 'refuse')} ${what}, because ${causeOf(refusal)}.`
  return { at, host: node.name, say }
}

/** Each attempt to commit has its own sentences, but a read that is refused again and again has only the first. */
export function refusalClauses(refusals: readonly Refusal[]): Clause[] {
  const alike = groupBy(refusals, (refusal) => {
    const { packet, node } = refusal.message
    return packet.request === 'stage' ? `${packet.exchange}` : `${node.id} ${causeOf(refusal)}`
  })
  return [...alike.values()].flatMap((own) => own.slice(0, 1)).map(clauseOf)
}

/** What a level shows of the attempts of other transactions that have locked or changed its files. */
export interface Rivals {
  readonly ids: readonly string[]
  readonly hosts: readonly EntityId[]
  /** Their locks and their decisions. */
  readonly items: readonly Item[]
  readonly clauses: readonly Clause[]
}

export function rivalsOf(
  model: LessonModel,
  transaction: Transaction,
  refusals: readonly Refusal[],
  [first, last]: Extent,
): Rivals {
  const { trace, cards } = model
  const { stale } = transaction
  const writer =
    stale &&
    recordsOf(trace, ['decided'], 0, stale.index).findLast(({ host }) => host === stale.host)
  const ids = [...new Set([writer?.name, ...refusals.map(({ lock }) => lock?.id)])].flatMap((id) =>
    id && !transaction.ids.includes(id) ? id : [],
  )
  const locks = locksOf(trace).filter(({ id }) => ids.includes(id))
  const holders = [...new Set(locks.map(({ holder }) => holder))]
  const decisions = holders.flatMap((holder) =>
    holder.decisions
      .filter(({ host, name }) => host === holder.coordinator && ids.includes(name))
      .slice(0, 1)
      .filter(({ index }) => first <= index && index <= last)
      .map((each) => ({ ...each, holder, name: attemptName(trace, each.name) })),
  )
  const on = (host: string) => cards.filter(({ id }) => id === host)
  const bars = locks
    .filter(({ at, end }) => at <= last && first < end)
    .flatMap((lock) =>
      on(lock.host).map((node) => ({
        ...barOn(model, node, [Math.max(first, lock.at), lock.end], lockWords(lock), 'pending'),
        forms: [lockWords(lock), `locked by ${lock.name}`, lock.name],
      })),
    )
  const marks = decisions.flatMap(({ index, host, decision, name }) =>
    on(host).map((node): Item => {
      const tone = decision === 'commit' ? 'strong' : 'loss'
      const bar = barOn(model, node, [index, index], `${decision} ${name}`, tone)
      return { ...bar, type: 'mark' }
    }),
  )
  const clauses = decisions.map(({ index: at, host, decision, holder, name }) => {
    const effect =
      decision === 'commit' ? `, which changes ${listOrCount(holder.writes, 'files')}` : ''
    return { at, host, say: () => `${host} ${decision}s ${name}${effect}.` }
  })
  const hosts = [
    ...holders.map(({ coordinator }) => trace.find(coordinator)),
    ...bars.map(({ node }) => node.host),
  ]
  return { ids, hosts, items: [...bars, ...marks], clauses }
}
