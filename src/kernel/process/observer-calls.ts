/**
 * System calls with which a program writes events and spans to the trace. They take no time, and no kernel decision
 * depends on them.
 */
import { contentHash } from '../../engine/content-hash.ts'
import { type Outcome, SystemCall } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import {
  type Encoder,
  encodeColumn,
  kindNumber,
  type RecordName,
  type ValuesOf,
} from '../../trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import { type About, exchangeOf } from '../v/exchange-names.ts'
import type { Pid } from './pid.ts'
import type { Process } from './process.ts'
import { known, type TracedObject } from './traced-objects.ts'

/** An open span: its entity and its opening record. */
export interface Shown {
  readonly entity: EntityId
  readonly open: RecordIndex
}
/** A column's value. Bytes are padded to a block of the first disk and recorded as their hash. */
export type Telling = number | string | Uint8Array

export class OpenSpanCall extends SystemCall<Shown> {
  readonly kind: number
  readonly name: string
  readonly a: Telling
  readonly b: Telling
  readonly type: EntityType
  /** The suffix of the name, or 0 to count the process's spans of that name. */
  readonly number: number
  constructor(
    kind: number,
    name: string,
    a: Telling,
    b: Telling,
    type: EntityType,
    number: number,
  ) {
    super()
    this.kind = kind
    this.name = name
    this.a = a
    this.b = b
    this.type = type
    this.number = number
  }
}
export class TellCall extends SystemCall<void> {
  readonly kind: number
  readonly about: About | null
  readonly a: number | { readonly process: Pid }
  readonly b: number | string
  constructor(
    kind: number,
    about: About | null,
    a: number | { readonly process: Pid },
    b: number | string,
  ) {
    super()
    this.kind = kind
    this.about = about
    this.a = a
    this.b = b
  }
}
export class MarkCall extends SystemCall<void> {
  readonly span: Shown
  readonly kind: number
  readonly a: Telling
  readonly b: Telling
  constructor(span: Shown, kind: number, a: Telling, b: Telling) {
    super()
    this.span = span
    this.kind = kind
    this.a = a
    this.b = b
  }
}

/** What a record is about, if it is not about the calling process. */
export type Subject = Shown | TracedObject | About
type Values = Readonly<Record<string, unknown>>

export class EmitCall extends SystemCall<void> {
  readonly kind: number
  readonly values: Values
  readonly subject: Subject | undefined
  constructor(kind: RecordName, values: Values, subject: Subject | undefined) {
    super()
    this.kind = kindNumber(kind)
    this.values = values
    this.subject = subject
  }
}

/** Records an event of the program's own. Given a span as its subject, a closing kind ends that span. */
export function Emit<K extends RecordName>(
  kind: K,
  values: ValuesOf<NoInfer<K>, Pid>,
  subject?: Subject,
): EmitCall
export function Emit(
  kind: number,
  about: About | null,
  a?: TellCall['a'],
  b?: TellCall['b'],
): TellCall
export function Emit(
  kind: RecordName | number,
  values: unknown,
  subject?: unknown,
  b: TellCall['b'] = 0,
): SystemCall<void> {
  if (typeof kind === 'number')
    return new TellCall(kind, values as About, (subject ?? 0) as number, b)
  return new EmitCall(kind, values as Values, subject as Subject)
}

export class BeginSpanCall extends SystemCall<Shown> {
  readonly record: EmitCall
  readonly name: string
  readonly type: EntityType
  readonly number: number
  constructor(record: EmitCall, name: string, type: EntityType, number: number) {
    super()
    this.record = record
    this.name = name
    this.type = type
    this.number = number
  }
}

/** Opens a span on a new entity below the caller. The entity's name ends in `number`, or else in a count. */
export function BeginSpan<K extends RecordName>(
  kind: K,
  values: ValuesOf<NoInfer<K>, Pid>,
  name: string,
  type: EntityType = EntityType.operation,
  number = 0,
): BeginSpanCall {
  return new BeginSpanCall(new EmitCall(kind, values, undefined), name, type, number)
}

export function emit(
  kernel: Kernel,
  process: Process,
  { kind, values, subject }: EmitCall,
): Outcome {
  if (!subject) write(kernel, kind, process.entity, values)
  else if ('open' in subject) write(kernel, kind, subject.entity, values, subject.open)
  else if ('of' in subject) write(kernel, kind, exchangeOf(kernel, subject).entity, values)
  else write(kernel, kind, known(kernel, subject).entity, values)
  return { result: undefined }
}

export function beginSpan(kernel: Kernel, process: Process, call: BeginSpanCall): Outcome {
  const { record, name, type, number } = call
  const count = (process.spans.get(name) ?? 0) + 1
  process.spans.set(name, count)
  const entity = kernel.sim.entity(type, process.entity, name, number || count)
  const open = write(kernel, record.kind, entity, record.values)
  return { result: { entity, open } satisfies Shown }
}

function write(
  kernel: Kernel,
  kind: number,
  entity: EntityId,
  values: Values,
  span = NONE,
): RecordIndex {
  const a = encodeColumn(kind, 'a', values, kernel, ENCODER)
  const b = encodeColumn(kind, 'b', values, kernel, ENCODER)
  return kernel.sim.emit(kind, entity, a, b, NONE, span)
}

const ENCODER: Encoder<Kernel, Pid> = {
  entity: (kernel, pid) => kernel.observer.get(pid) ?? -1,
  string: (kernel, value) => kernel.sim.string(value),
  hash(kernel, bytes) {
    const block = new Uint8Array(Math.max(bytes.length, kernel.disks[0]?.blockBytes ?? 0))
    block.set(bytes)
    return contentHash(block)
  },
}

export function OpenSpan(
  kind: number,
  name: string,
  a: Telling = 0,
  b: Telling = 0,
  type: EntityType = EntityType.operation,
  number = 0,
): OpenSpanCall {
  return new OpenSpanCall(kind, name, a, b, type, number)
}
/** Records an event within a span. */
export function Mark(span: Shown, kind: number, a: Telling = 0, b: Telling = 0): MarkCall {
  return new MarkCall(span, kind, a, b)
}
export function CloseSpan(span: Shown, kind: number, a: Telling = 0, b: Telling = 0): MarkCall {
  return new MarkCall(span, kind, a, b)
}

export function openSpan(kernel: Kernel, process: Process, call: OpenSpanCall): Outcome {
  const { sim } = kernel
  const { kind, name, a, b, type } = call
  const count = (process.spans.get(name) ?? 0) + 1
  process.spans.set(name, count)
  const entity = sim.entity(type, process.entity, name, call.number || count)
  const open = sim.emit(kind, entity, told(kernel, a), told(kernel, b))
  return { result: { entity, open } satisfies Shown }
}

export function mark(kernel: Kernel, { span, kind, a, b }: MarkCall): Outcome {
  kernel.sim.emit(kind, span.entity, told(kernel, a), told(kernel, b), NONE, span.open)
  return { result: undefined }
}

function told(kernel: Kernel, value: Telling): number {
  if (typeof value === 'number') return value
  if (typeof value === 'string') return kernel.sim.string(value)
  const whole = new Uint8Array(Math.max(value.length, kernel.disks[0]?.blockBytes ?? 0))
  whole.set(value)
  return contentHash(whole)
}
