/** Inspector content for frames and message exchanges. */

import { ANALYSES } from '../../scenario/registry/analysis.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { CHANGE, Field } from '../../simulation/trace/fields.ts'
import { Kind, type Outcome, outcomeOf } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { groupAskedBy, groupOf } from '../sent-to.ts'
import {
  capital,
  entityTitle,
  exchangeName,
  frameName,
  frameShort,
  hostName,
  packetType,
  processName,
} from '../wording/names.ts'
import { count, groupDigits, length, moment } from '../wording/numbers.ts'
import { sentBits, stripOf } from './frame-contents.ts'
import { type Badge, type Fact, type Look, type Looked, nothing } from './inspection.ts'

export const lookFrame: Look = (at, frame) => {
  const { trace, prefix } = at
  const records = trace.recordsOf(frame, 0, prefix)
  const bits = sentBits(at, frame)
  const facts: Fact[] = hostsReached(at, records)
  for (const record of records.map((i) => trace.read(i))) {
    if (record.type === 'messageSent' && record.fields)
      facts.unshift({ term: 'fields', value: record.fields, mono: true })
    if (record.type === 'messageAddressed')
      facts.push({ term: 'sent by', value: `line ${record.line}` })
  }
  if (groupAskedBy(trace, frame, packetType(trace, frame)) !== NONE)
    facts.push(...ANALYSES.flatMap((system) => system.groupFrameFacts?.(at, frame) ?? []))
  if (bits)
    facts.push({
      term: 'transmitted',
      value: `${groupDigits(bits.sent)} of ${count(bits.planned, 'bit')}`,
    })
  return {
    ...nothing,
    title: capital(frameName(trace, frame), trace),
    badge: frameBadge(at, records),
    facts,
    strip: stripOf(at, frame),
  }
}

const AT_HOST: ReadonlyMap<number, string> = new Map([
  [Kind.accepted, 'received'],
  [Kind.overrun, 'missed: overrun'],
  [Kind.damaged, 'damaged'],
  [Kind.lost, 'lost'],
  [Kind.frameHeld, 'held back'],
  [Kind.duplicate, 'duplicate'],
  [Kind.ignored, 'ignored'],
])

function hostsReached({ trace }: Looked, records: readonly RecordIndex[]): Fact[] {
  const last = new Map<string, Fact>()
  for (const i of records) {
    const word = AT_HOST.get(trace.kind(i))
    const record = trace.read(i)
    if (!word || !('receiver' in record)) continue
    const host = record.receiver < 0 ? 'cable' : hostName(trace, record.receiver)
    last.set(host, { term: `at ${host}`, value: word, since: i })
  }
  return [...last.values()]
}

function frameBadge({ trace }: Looked, records: readonly RecordIndex[]): Badge | null {
  // Hosts that ignored a broadcast do not affect the badge if another host kept it.
  const hostsOf = (kind: 'ignored' | 'accepted') =>
    records.filter((i) => trace.kind(i) === Kind[kind]).map((i) => trace.field(i, kind, 'receiver'))
  const ignoring = new Set(hostsOf('ignored'))
  const isHeeded = hostsOf('accepted').some((host) => !ignoring.has(host))
  for (const i of [...records].reverse()) {
    const record = trace.read(i)
    if (isHeeded && 'receiver' in record && ignoring.has(record.receiver)) continue
    switch (trace.kind(i)) {
      case Kind.overrun:
        return { word: 'missed: overrun', tone: 'loss' }
      case Kind.lost:
        return {
          word:
            trace.field(i, 'lost', 'reason') === 'intervention' ? 'lost: injected fault' : 'lost',
          tone: 'loss',
        }
      case Kind.damaged:
        return {
          word:
            trace.field(i, 'damaged', 'reason') === 'collision' ? 'damaged: collision' : 'damaged',
          tone: 'loss',
        }
      case Kind.duplicate:
        return { word: 'duplicate', tone: 'plain' }
      case Kind.ignored:
        return { word: 'ignored', tone: 'plain' }
      case Kind.packetIn:
      case Kind.accepted:
        return { word: 'received', tone: 'reply' }
    }
  }
  return null
}

/** What the client may conclude from a failed Send. */
const CONCLUSIONS: Readonly<Partial<Record<Outcome, string>>> = {
  'surely-not-executed': 'definitely not executed',
  'maybe-executed': 'outcome unknown',
}

export const lookExchange: Look = (at, exchange) => {
  const { trace, prefix, time } = at
  const records = trace.recordsOf(exchange, 0, prefix)
  const open = records.find((i) => trace.kind(i) === Kind.sendOpen)
  const close = records.find((i) => trace.kind(i) === Kind.sendClose)
  const facts: Fact[] = []
  if (open !== undefined) {
    const destination = trace.field(open, 'sendOpen', 'destination')
    if (destination >= 0) facts.push({ term: 'to', value: receiverName(at, destination) })
    facts.push({ term: 'began', value: moment(trace.time(open)) })
    const end = close === undefined ? time : trace.time(close)
    facts.push({
      term: close === undefined ? 'so far' : 'took',
      value: length(end - trace.time(open)),
    })
  }
  facts.push(...ANALYSES.flatMap((system) => system.exchangeFacts?.(at, exchange) ?? []))
  const result = close === undefined ? undefined : trace.field(close, 'sendClose', 'result')
  const conclusion = result === undefined ? undefined : CONCLUSIONS[outcomeOf(result)]
  if (conclusion) facts.push({ term: 'client knows', value: conclusion })
  const executed = records.filter((i) => trace.kind(i) === Kind.executed)
  // Each member executes a group Send separately, and the group facts already give that count.
  if (executed.length > 0 && groupOf(trace, exchange) === NONE)
    facts.push({ term: 'done', value: count(executed.length, 'time') })
  facts.push(...retryFacts(at, records))
  const frames = trace.childrenOf(exchange).filter((id) => trace.typeOf(id) === EntityType.frame)
  const out = frames.filter((id) => trace.recordsOf(id, 0, prefix).length > 0)
  if (out.length > 0)
    facts.push({ term: 'frames', value: out.map((id) => frameShort(trace, id)).join('; ') })
  return {
    ...nothing,
    title: capital(exchangeName(trace, exchange), trace),
    badge: exchangeBadge(at, close),
    facts,
  }
}

/** The kernel resets its retry count when it hears that the receiver is busy, so this counts the increases. */
function retryFacts({ trace }: Looked, records: readonly RecordIndex[]): Fact[] {
  const rises = records.filter(
    (i) =>
      trace.kind(i) === CHANGE + Field.retries &&
      trace.field(i, 'change:retries', 'after') > trace.field(i, 'change:retries', 'before'),
  )
  const since = rises.at(-1)
  return since === undefined
    ? []
    : [{ term: 'retransmitted', value: count(rises.length, 'time'), since }]
}

function receiverName({ trace }: Looked, receiver: EntityId): string {
  return trace.typeOf(receiver) === EntityType.group
    ? entityTitle(trace, receiver)
    : processName(trace, receiver)
}

function exchangeBadge({ trace }: Looked, close: RecordIndex | undefined): Badge {
  if (close === undefined) return { word: 'open', tone: 'plain' }
  return trace.field(close, 'sendClose', 'result') === 'replied'
    ? { word: 'replied', tone: 'reply' }
    : { word: 'failed', tone: 'loss' }
}
