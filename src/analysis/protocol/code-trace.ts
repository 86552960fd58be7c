/** Connects a protocol's trace with its code. */

import { countBelow } from '../../base/search.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { indexesOf } from '../lesson/records.ts'
import { hostName } from '../wording/names.ts'
import { type Handler, handlerAt } from './handlers.ts'

export interface SentMessage {
  readonly record: RecordIndex
  /** In capitals, as the diagram writes it. */
  readonly name: string
  readonly sender: string
  readonly receivers: readonly string[]
  /** Such as `ballot=11, value='X'`. */
  readonly fields: string
  readonly line: number
}

export function sentMessage(trace: Trace, frame: EntityId): SentMessage | null {
  const records = frame === NONE ? [] : trace.recordsOf(frame)
  const record = records.find((each) => trace.kind(each) === Kind.messageSent)
  const addressed = records.find((each) => trace.kind(each) === Kind.messageAddressed)
  if (record === undefined || addressed === undefined) return null
  const { message, fields } = trace.read(record, 'messageSent')
  const { line, receivers } = trace.read(addressed, 'messageAddressed')
  const sender = hostName(trace, frame)
  return {
    record,
    name: message.toUpperCase(),
    sender,
    receivers: receivers.split(','),
    fields,
    line,
  }
}

export interface ExecutedLines {
  readonly node: string
  readonly lines: readonly number[]
  readonly sentence: string
  /** Those of them that an explanation names. */
  readonly named?: readonly number[] | undefined
  /** The tests that let those run. */
  readonly conditions?: readonly number[] | undefined
}

export const sendingLine = ({ sender, name, line }: SentMessage): ExecutedLines => ({
  node: sender,
  lines: [line],
  sentence: `${sender} sent ${name} in line ${line}.`,
})

function lastBefore(records: readonly RecordIndex[], prefix: number): RecordIndex {
  return records[countBelow(records, prefix) - 1] ?? -1
}

/** The handler that is the latest event. */
export function currentHandler(trace: Trace, prefix: number): Handler | undefined {
  const handler = handlerAt(trace, prefix - 1)
  const others = (['lost', 'crash', 'intervention'] as const).map((kind) =>
    lastBefore(indexesOf(trace, kind), prefix),
  )
  return handler && handler.at > Math.max(...others) ? handler : undefined
}

/** Such as `S1 runs on_vote(sender=S2, term=3)`. */
export function callWords(trace: Trace, { node, name, message }: Handler): string {
  const sent = sentMessage(trace, message)
  const given = sent ? [`sender=${sent.sender}`, sent.fields].filter(Boolean) : []
  return `${node} runs ${name}(${given.join(', ')})`
}

export function isDownAt(trace: Trace, host: EntityId, prefix: number): boolean {
  const last = (kind: 'crash' | 'reboot'): RecordIndex =>
    indexesOf(trace, kind).findLast((at) => at < prefix && trace.entity(at) === host) ?? -1
  return last('crash') > last('reboot')
}

/** The code behind the latest event: a handler's lines, or the line that sent a lost message. */
export function executedAt(trace: Trace, prefix: number): ExecutedLines | null {
  const [handler = -1, lost = -1, crash = -1] = (['handlerRan', 'lost', 'crash'] as const).map(
    (kind) => lastBefore(indexesOf(trace, kind), prefix),
  )
  if (lost > Math.max(handler, crash)) {
    const message = sentMessage(trace, trace.entity(lost))
    return message && sendingLine(message)
  }
  return handler > crash ? executedBy(trace, handler) : null
}

function executedBy(trace: Trace, handler: RecordIndex): ExecutedLines | null {
  const ends = indexesOf(trace, 'linesExecuted')
  const end = ends[countBelow(ends, handler)]
  const listed = end === undefined ? '' : trace.field(end, 'linesExecuted', 'lines')
  if (listed === '') return null
  const node = hostName(trace, trace.entity(handler))
  const lines = listed.split(',').map(Number)
  const name = trace.field(handler, 'handlerRan', 'handler')
  const sentence = `${node} runs ${name}: ${lines.length > 1 ? 'lines' : 'line'} ${lines.join(', ')}.`
  return { node, lines, sentence }
}

/** The code that a step of a counterexample is about. */
export interface StepCode {
  /** The record of the handler that the step tells of. */
  readonly handler?: RecordIndex | undefined
  /** The lines that its sentence names. Only a counterexample's steps have them. */
  readonly lines?: readonly number[] | undefined
  /** The lines of the tests that let those lines run. */
  readonly conditions?: readonly number[] | undefined
}

/** A step that tells of no handler and no lost message marks nothing, because the latest code has no part in it. */
export function markedByStep(trace: Trace, prefix: number, step: StepCode): ExecutedLines | null {
  const { handler, lines: named, conditions = [] } = step
  const isLoss = trace.kind(prefix - 1) === Kind.lost
  const executed =
    handler === undefined ? isLoss && executedAt(trace, prefix) : executedBy(trace, handler)
  if (!executed) return null
  // A durable variable does not get the value that `init` assigns at a restart.
  const undone = [...(trace.notes?.dependencies?.kept.get(handler ?? NONE)?.values() ?? [])]
  const lines = executed.lines.filter((line) => !undone.includes(line) || named?.includes(line))
  const tests =
    conditions.length > 0 ? ` Lines whose conditions led here: ${conditions.join(', ')}.` : ''
  return { ...executed, lines, named, conditions, sentence: executed.sentence + tests }
}
