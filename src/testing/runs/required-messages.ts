/** The messages that a scenario's figure must draw, by the records of its run. It knows nothing of how figures are made. */
import type { Step } from '../../scenario/text/parsed-text.ts'
import type { ResolvedRun } from '../../scenario/text/resolved-text.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

export interface Required {
  readonly why: 'request' | 'struck' | 'awaited'
  readonly name: string
  /** An arrow must begin at one of these records. */
  readonly oneOf: readonly RecordIndex[]
}

const recordsOf = (trace: Trace, entity: EntityId): RecordIndex[] => [...trace.recordsOf(entity)]

/** One arrow may stand for all the frames of a transfer, and then begins at a record of their exchange or its transfer. */
function startsOf(trace: Trace, frame: EntityId): RecordIndex[] {
  const exchange = trace.within(frame, EntityType.exchange)
  const isData = exchange !== NONE && trace.localName(frame).startsWith('DATA')
  const parts = isData ? [exchange, ...trace.childrenOf(exchange)] : [frame]
  return parts.flatMap((each) => recordsOf(trace, each))
}

/** A protocol's message answers the one whose handler sends it, if it goes back to that one's sender. */
function askedInProtocol(trace: Trace, sent: RecordIndex): RecordIndex[] {
  let handler = sent
  while (trace.kind(handler) !== Kind.handlerRan) handler--
  const asked = trace.field(handler, 'handlerRan', 'message')
  if (asked < 0) return []
  const addressed = recordsOf(trace, trace.entity(sent)).find(
    (at) => trace.kind(at) === Kind.messageAddressed,
  )
  const receivers = trace.field(addressed ?? NONE, 'messageAddressed', 'receivers').split(',')
  return receivers.includes(trace.nameOf(trace.parentOf(asked))) ? recordsOf(trace, asked) : []
}

/** The types of the packets that a kernel's REPLY can answer. */
const REQUEST = /^(SEND|REQUEST|DESTROY|SUSPEND|RESUME|QUERY)\b/

/** A REPLY answers any copy of its exchange's request. */
function askedInKernel(trace: Trace, sent: RecordIndex): RecordIndex[] {
  const exchange = trace.within(trace.entity(sent), EntityType.exchange)
  if (exchange === NONE || trace.field(sent, 'packetOut', 'packetType') !== 'REPLY') return []
  const frames = trace.childrenOf(exchange).filter((each) => REQUEST.test(trace.localName(each)))
  return [exchange, ...frames].flatMap((each) => recordsOf(trace, each)).filter((at) => at < sent)
}

function askedBy(trace: Trace, sent: RecordIndex): RecordIndex[] {
  if (trace.kind(sent) === Kind.messageSent) return askedInProtocol(trace, sent)
  return trace.kind(sent) === Kind.packetOut ? askedInKernel(trace, sent) : []
}

/** The messages that a machine sends or receives at an instant. */
function messagesAt(trace: Trace, ns: number, machine: string, verb: string): EntityId[] {
  const found: EntityId[] = []
  const isOwn = (entity: EntityId): boolean =>
    trace.within(entity, EntityType.host) === trace.find(machine)
  for (let at = trace.firstAt(ns); at < trace.firstAt(ns + 1); at++) {
    const record = trace.read(at)
    if (verb === 'sends' && record.type === 'messageSent' && isOwn(record.entity))
      found.push(record.entity)
    if (verb === 'sends' && record.type === 'transmitClose')
      found.push(trace.within(record.entity, EntityType.frame))
    if (verb === 'receives' && record.type === 'handlerRan' && isOwn(record.entity))
      found.push(record.message)
    if (verb === 'receives' && record.type === 'packetIn' && isOwn(record.receiver))
      found.push(record.entity)
  }
  return found.filter((entity) => entity >= 0 && entity !== NONE)
}

/** `arrows` are the first records of the messages that are drawn. The text must hide nothing. */
export function requiredMessages(
  trace: Trace,
  steps: readonly Step[],
  { lines, inputs, endNs }: ResolvedRun,
  arrows: ReadonlySet<RecordIndex>,
): Required[] {
  const afterSetup = lines.slice(steps.findLastIndex(({ isSetup }) => isSetup) + 1)
  const setupEndNs = steps.some(({ isSetup }) => isSetup)
    ? Math.min(endNs, ...afterSetup.flatMap(({ ns, missing }) => (missing ? [] : ns)))
    : 0
  const unlessInSetup = (required: Required): Required[] =>
    required.oneOf.length > 0 && trace.time(Math.min(...required.oneOf)) >= setupEndNs
      ? [required]
      : []
  const requests = [...arrows].flatMap((at) => {
    const name = trace.nameOf(trace.entity(at))
    return unlessInSetup({ why: 'request', name, oneOf: askedBy(trace, at) })
  })
  const named = steps.flatMap(({ act, line: { text } }, i): Required[] => {
    const { ns = 0, made = [], missing } = lines[i] ?? {}
    const [frame] = inputs.interventions[made[0] ?? -1]?.target.split('@') ?? []
    if (act.kind === 'strike' && frame && ns <= endNs)
      return [{ why: 'struck', name: text, oneOf: startsOf(trace, trace.find(frame)) }]
    const [, machine, verb] = /^wait until (\S+) (sends|receives) /.exec(text) ?? []
    if (!machine || !verb || missing || ns > endNs) return []
    const oneOf = messagesAt(trace, ns, machine, verb).flatMap((each) => startsOf(trace, each))
    return unlessInSetup({ why: 'awaited', name: text, oneOf })
  })
  return [...requests, ...named]
}
