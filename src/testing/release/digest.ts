/** Hashes of a whole trace. A fingerprint has 16 bits and ignores fields; these have 64 and ignore nothing. */
import { CHANGE } from '../../simulation/trace/fields.ts'
import { fieldsOf, Kind } from '../../simulation/trace/kinds.ts'
import { storedValue } from '../../simulation/trace/named-record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'

/** The baseline lists the outcomes of checks by name. */
const FINDINGS = new Set<number>([Kind.exercised, Kind.limit, Kind.violation])
/** What a protocol's display calls write. */
const DISPLAY = new Set<number>([
  Kind.nodeMarked,
  Kind.cardDrawn,
  Kind.messageDrawn,
  Kind.figureDrawn,
])

class Hash {
  low = 0x2545f491
  high = 0x6a09e667

  mix(word: number): void {
    this.low = Math.imul(((this.low << 5) | (this.low >>> 27)) ^ word, 0x9e3779b1)
    this.high = Math.imul(((this.high << 13) | (this.high >>> 19)) + word, 0x85ebca6b)
  }

  number(value: number): void {
    this.mix(value | 0)
    if (value !== (value | 0)) this.text(String(value))
  }

  text(text: string): this {
    for (let i = 0; i < text.length; i++) this.mix(text.charCodeAt(i))
    this.mix(text.length)
    return this
  }

  include({ low, high }: Hash): void {
    this.mix(low)
    this.mix(high)
  }

  toString(): string {
    return [this.high, this.low].map((word) => (word >>> 0).toString(16).padStart(8, '0')).join('')
  }
}

export const digestOfText = (text: string): string => String(new Hash().text(text))

/** Entities and strings are hashed by their text, because their numbers depend on the checks. */
function recordHasher(trace: Trace): (hash: Hash, index: number) => void {
  const names = new Map<number, Hash>()
  const strings = new Map<number, Hash>()
  const nameOf = (entity: number): Hash => {
    if (!names.has(entity))
      names.set(entity, new Hash().text(entity < 0 ? '' : trace.nameOf(entity)))
    return names.get(entity) as Hash
  }
  const stringOf = (id: number): Hash => {
    if (!strings.has(id)) strings.set(id, new Hash().text(trace.string(id)))
    return strings.get(id) as Hash
  }
  return (hash, index) => {
    const { time, kind, entity, a, b } = trace.at(index)
    hash.mix(time | 0)
    hash.mix(Math.floor(time / 0x100000000))
    hash.mix(kind)
    hash.include(nameOf(entity))
    for (const field of fieldsOf(kind)) {
      const value = storedValue(field, a, b)
      // A comment moves the lines of a protocol.
      if (kind === Kind.messageAddressed && field.type === 'number') continue
      if (field.type === 'entity') hash.include(nameOf(value))
      else if (field.type === 'text') hash.include(stringOf(value))
      else if (field.type !== 'bytes') hash.number(value)
      else for (const byte of trace.bytes(value)?.data ?? []) hash.mix(byte)
    }
  }
}

export interface Digests {
  /** Every record with its fields and causes, which includes variable values, packet bytes and terminal output. */
  readonly digest: string
  /** Of a protocol: its handlers, messages and faults, without the variables that only an invariant may read. */
  readonly events?: string
  /** Of a protocol: its marks, cards, labels and figures. */
  readonly display?: string
}

export function digestsOf(trace: Trace, isProtocol: boolean): Digests {
  const [digest, events, display] = [new Hash(), new Hash(), new Hash()]
  const add = recordHasher(trace)
  const positions = new Int32Array(trace.length)
  let count = 0
  for (let i = 0; i < trace.length; i++) {
    const kind = trace.kind(i)
    if (FINDINGS.has(kind) || kind === Kind.linesExecuted) continue
    if (DISPLAY.has(kind)) {
      add(display, i)
      continue
    }
    positions[i] = ++count
    add(digest, i)
    digest.mix(positions[trace.cause(i)] ?? 0)
    digest.mix(positions[trace.because(i)] ?? 0)
    digest.mix(positions[trace.span(i)] ?? 0)
    if (isProtocol && kind < CHANGE) add(events, i)
  }
  return {
    digest: String(digest),
    ...(isProtocol && { events: String(events), display: String(display) }),
  }
}
