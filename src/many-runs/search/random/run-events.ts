/** The events of a run at which the guided search may place a fault, in terms that every scenario shares. */
import { records as core } from '../../../simulation/trace/core-records.ts'
import type { FoldContext } from '../../../simulation/trace/fold.ts'
import { fieldsOf, Kind, kindInfo } from '../../../simulation/trace/kinds.ts'
import { recordName, storedValue } from '../../../simulation/trace/named-record.ts'
import type { TraceRecord } from '../../../simulation/trace/record.ts'
import { hostOf } from './baseline.ts'

export interface RunEvent {
  readonly time: number
  /** The record's kind and what distinguishes its cases, such as `sendClose timeout`. */
  readonly type: string
  /** Counts the run's events of this type, from 1. */
  readonly ordinal: number
  /** Empty for an event of a network. */
  readonly host: string
  /** Its record is declared by a system, and not by the kernel or the hardware. */
  readonly isOwn: boolean
}

export interface RunEvents {
  readonly events: RunEvent[]
  /** By type, including the events that are not listed. */
  readonly counts: Map<string, number>
}

/** Further repeats are left out, so that heartbeats and retries do not outnumber everything else. */
export const REPEATS_MAX = 3

const WATCHED = Object.values(Kind).filter((kind) => {
  const { layer, name = '' } = kindInfo(kind) ?? {}
  if (['intervention', 'runEnd'].includes(name)) return false
  return layer === 'transaction' || layer === 'message' || name === 'packetOut'
})

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1
  counts.set(key, count)
  return count
}

/** Lists the first repeats on each machine after each fault, and the first from the `usual` count on. */
export function watchEvents(context: FoldContext, usual?: RunEvents['counts']): RunEvents {
  const { events, counts }: RunEvents = { events: [], counts: new Map() }
  const sinceFault = new Map<string, number>()
  const highest = new Map<number, number>()
  context.on('intervention', () => sinceFault.clear())
  const hosts: string[] = []
  context.observe(WATCHED, (record) => {
    const name = recordName(record.kind)
    const isOwn = !(name in core)
    const type = `${name}${outcomesOf(record)} ${isOwn ? subjectOf(context, record, highest) : ''}`
    hosts[record.entity] ??= hostOf(context, record.entity)
    const host = hosts[record.entity] as string
    const ordinal = increment(counts, type)
    const excess = ordinal - (usual?.get(type) ?? 0)
    const isEarly = increment(sinceFault, `${host} ${type}`) <= REPEATS_MAX
    if (isEarly || (excess >= 0 && excess <= REPEATS_MAX))
      events.push({ time: record.time, type, ordinal, host, isOwn })
  })
  return { events, counts }
}

function outcomesOf({ kind, a, b }: TraceRecord): string {
  let words = ''
  for (const field of fieldsOf(kind)) {
    if (field.type !== 'enum' && field.type !== 'flag') continue
    const value = storedValue(field, a, b)
    words += ` ${field.words[value] ?? value}`
  }
  return words
}

/**
 * A record's first text or number usually says what it is about. Of a text, only the words count. Of a number, it only counts
 * whether it is the highest so far: that tells a new sequence number from one that is used again.
 */
function subjectOf(
  context: FoldContext,
  { kind, a, b }: TraceRecord,
  highest: Map<number, number>,
): string {
  const field = fieldsOf(kind).find(({ type }) => type === 'text' || type === 'number')
  if (!field) return ''
  const value = storedValue(field, a, b)
  if (field.type === 'text') return context.stringOf(value).replace(/\d+/g, '')
  if (value <= (highest.get(kind) ?? Number.NEGATIVE_INFINITY)) return 'again'
  highest.set(kind, value)
  return 'new'
}
