/** What each machine has of a transaction: its last log record, and the votes or the locks in its memory. */
import type { Chip, EntityId, LessonModel, Tone, Trace } from '../../../../analysis/api.ts'
import { groupBy, NONE, recordsOf } from '../../../../analysis/api.ts'
import type { LevelTable } from '../../../../analysis/inside/level.ts'
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { kindOf } from '../../../../analysis/timeline/session-tracks.ts'
import { distinctAscending } from '../../../../base/arithmetic.ts'
import { attemptName, type Transaction } from '../transactions.ts'
import { voteReceivedAt } from '../votes.ts'
import { byMachine, listOrCount } from '../work.ts'
import { locksAt, locksOf, lockWords } from './rivals.ts'
import type { Extent } from './shared.ts'

const COLUMNS = ['Logged', 'Votes received, locks held']

/** By the type of a record that is written, or by the state that a restarted machine finds. */
const RECORDS: Readonly<Record<string, readonly [string, Tone]>> = {
  prepared: ['PREPARED', 'timer'],
  commit: ['COMMIT', 'reply'],
  committed: ['COMMIT', 'reply'],
  abort: ['ABORT', 'loss'],
  aborted: ['ABORT', 'loss'],
}

const muted = (text: string): Chip => ({ text, tone: 'muted' })

interface Logged {
  readonly at: number
  readonly host: string
  readonly chip: Chip
}

/** A record counts once it is on the disk. */
function loggedOf(trace: Trace, ids: readonly string[], last: number): Logged[] {
  return recordsOf(trace, ['recordOf', 'recovered', 'diskLost', 'diskReplaced'], 0, last).flatMap(
    (record): Logged[] => {
      const { type, index: at, host, name } = record
      if (type === 'diskLost') return [{ at, host, chip: { text: 'disk lost', tone: 'loss' } }]
      if (type === 'diskReplaced') return [{ at, host, chip: muted('nothing') }]
      const [word, tone] = RECORDS[type === 'recordOf' ? record.recordType : record.state] ?? []
      const text = `${attemptName(trace, name)} ${word}`
      return tone && ids.includes(name) ? [{ at, host, chip: { text, tone } }] : []
    },
  )
}

/** The table from each record on at which it may change. `rivals` are the attempts of others whose log records count too. */
export function stateTables(
  model: LessonModel,
  transaction: Transaction,
  hosts: readonly EntityId[],
  rivals: readonly string[],
  [first, lastEvent]: Extent,
): LevelTable[] {
  const { trace, cards, outages } = model
  const { coordinator, ids } = transaction
  // A server releases its locks in the same instant as it decides, but a few records later.
  const last = trace.firstAt(trace.time(lastEvent) + 1) - 1
  const logged = loggedOf(trace, [...ids, ...rivals], last)
  const votes = transaction.votes.map((vote) => ({ ...vote, at: voteReceivedAt(trace, vote) }))
  const attempts = recordsOf(trace, ['changeProposed'], first, last)
    .map(({ index: at, transaction: number }) => ({ at, id: `T${number}` }))
    .filter(({ id }) => ids.includes(id))
  const machines = cards.filter(
    (card) =>
      card.id === coordinator ||
      (hosts.includes(card.host) && ['file-server', 'remote'].includes(kindOf(model, card))),
  )
  const votesAt = (prefix: number, since: number): Chip => {
    const id = attempts.findLast(({ at }) => at < prefix)?.id
    const received = votes.filter(({ name, at }) => name === id && since < at && at < prefix)
    const parts = [...groupBy(received, ({ vote }) => vote)].map(([vote, own]) => {
      const voters = listOrCount(own.map(({ host }) => host).sort(byMachine(trace)), 'servers')
      return `${vote === 'readOnly' ? 'READ-ONLY' : vote.toUpperCase()} from ${voters}`
    })
    return parts.join('; ') || muted('no votes')
  }
  const recoveries = recordsOf(trace, ['replicaAssigned'], 0, last)
  const memoryAt = ({ id, host }: LessonNode, prefix: number): Chip => {
    const outage = outages.findLast((each) => each.host === host && each.at < prefix)
    if (outage && prefix <= outage.end) return { text: 'crashed', tone: 'loss' }
    if (id === coordinator) return votesAt(prefix, outage?.at ?? 0)
    const recovered = recoveries.find((each) => each.host === id && each.index > (outage?.at ?? 0))
    if (outage && prefix <= (recovered?.index ?? NONE)) return muted('reading its log')
    return locksAt(trace, id, prefix).map(lockWords).join('; ') || muted('no locks')
  }
  const rowsAt = (prefix: number): LevelTable['rows'] =>
    machines.map((card) => {
      const log = logged.findLast(({ host, at }) => host === card.id && at < prefix)?.chip
      return { label: card.name, cells: [log ?? muted('nothing'), memoryAt(card, prefix)] }
    })
  const changes = [
    ...[...logged, ...votes, ...attempts].map(({ at }) => at),
    ...recoveries.map(({ index }) => index),
    ...[...outages, ...locksOf(trace)].flatMap(({ at, end }) => [at, end]),
  ].filter((at) => first <= at && at <= last && at !== NONE)
  // The cursor may stand before the level's first record, among others of the same instant.
  return [
    { at: 0, columns: COLUMNS, rows: rowsAt(first) },
    ...distinctAscending(changes).map((at) => ({ at, columns: COLUMNS, rows: rowsAt(at + 1) })),
  ]
}
