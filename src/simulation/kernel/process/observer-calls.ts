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
import { findOrAddObject, type TracedObject } from './traced-objects.ts'

/** An open span: its entity and its opening record. */
export interface Shown {
  readonly entity: EntityId
  readonly open: RecordIndex
}

/** What a record is about, if it is not about the calling process. */
export type Subject = Shown | TracedObject | About
type Values = Readonly<Record<string, unknown>>

export class EmitCall extends SystemCall<
  void,
  { kind: number; values: Values; subject: Subject | undefined }
> {}

/** Records an event of the program's own. Given a span as its subject, a closing kind ends that span. */
export function Emit<K extends RecordName>(
  kind: K,
  values: ValuesOf<NoInfer<K>, Pid>,
  subject?: Subject,
): EmitCall {
  return new EmitCall({ kind: kindNumber(kind), values, subject })
}

export class OpenSpanCall extends SystemCall<
  Shown,
  { record: EmitCall['args']; name: string; type: EntityType; number: number }
> {}

/** Opens a span on a new entity below the caller. The entity's name ends in `number`, or else in a count. */
export function OpenSpan<K extends RecordName>(
  kind: K,
  values: ValuesOf<NoInfer<K>, Pid>,
  name: string,
  type: EntityType = EntityType.operation,
  number = 0,
): OpenSpanCall {
  return new OpenSpanCall({ record: Emit(kind, values).args, name, type, number })
}

export function emit(
  kernel: Kernel,
  process: Process,
  { kind, values, subject }: EmitCall['args'],
): Outcome {
  if (!subject) write(kernel, kind, process.entity, values)
  else if ('open' in subject) write(kernel, kind, subject.entity, values, subject.open)
  else if ('of' in subject) write(kernel, kind, exchangeOf(kernel, subject).entity, values)
  else write(kernel, kind, findOrAddObject(kernel, subject).entity, values)
  return { result: undefined }
}

export function openSpan(kernel: Kernel, process: Process, call: OpenSpanCall['args']): Outcome {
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
  // Padded to a whole block, so that the hash equals that of the block on the disk.
  hash(kernel, bytes) {
    const block = new Uint8Array(Math.max(bytes.length, kernel.disks[0]?.blockBytes ?? 0))
    block.set(bytes)
    return contentHash(block)
  },
}
