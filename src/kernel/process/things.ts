/**
 * Objects that services show in the trace, such as a log, a lock or a transaction branch. They belong to the host, so
 * that stable state visibly outlives the process that wrote it, while a crash resets volatile state. No kernel or
 * program decision depends on them.
 */
import { type Outcome, SystemCall } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'
import type { Pid } from './pid.ts'

export const THING_TYPES = {
  log: EntityType.log,
  branch: EntityType.branch,
  lock: EntityType.lock,
  copy: EntityType.copy,
} as const
export interface Thing {
  readonly type: keyof typeof THING_TYPES
  /** Its name on this host. */
  readonly name: string
}

/** One host's objects, each with its entity and the last recorded value of each field. */
export type Things = Map<
  string,
  { readonly entity: EntityId; readonly fields: Map<number, FieldState> }
>
interface FieldState {
  value: number
  lost: number | null
}

export class NoticeCall extends SystemCall<void> {
  readonly kind: number
  readonly about: Thing
  readonly a: number | { readonly process: Pid }
  readonly b: number | string
  constructor(kind: number, about: Thing, a: NoticeCall['a'], b: NoticeCall['b']) {
    super()
    this.kind = kind
    this.about = about
    this.a = a
    this.b = b
  }
}
export class StateCall extends SystemCall<void> {
  readonly about: Thing
  readonly field: number
  readonly value: number | Thing
  readonly lost: number | null
  constructor(about: Thing, field: number, value: StateCall['value'], lost: number | null) {
    super()
    this.about = about
    this.field = field
    this.value = value
    this.lost = lost
  }
}

/** Records an event of one of this host's objects. */
export function Notice(
  kind: number,
  about: Thing,
  a: NoticeCall['a'] = 0,
  b: NoticeCall['b'] = 0,
): NoticeCall {
  return new NoticeCall(kind, about, a, b)
}
/** Records a field of one of this host's objects. `lost` is its value after a crash, or null if it is stable. */
export function State(
  about: Thing,
  field: number,
  value: StateCall['value'],
  lost: number | null,
): StateCall {
  return new StateCall(about, field, value, lost)
}

export function known(kernel: Kernel, { type, name }: Thing) {
  const key = `${type} ${name}`
  const before = kernel.things.get(key)
  if (before) return before
  const entity = kernel.sim.entity(THING_TYPES[type], kernel.host, name)
  const thing = { entity, fields: new Map<number, FieldState>() }
  kernel.things.set(key, thing)
  return thing
}

export function notice(kernel: Kernel, { kind, about, a, b }: NoticeCall): Outcome {
  const { sim, observer } = kernel
  const first = typeof a === 'number' ? a : (observer.get(a.process) ?? -1)
  sim.emit(kind, known(kernel, about).entity, first, typeof b === 'string' ? sim.string(b) : b)
  return { result: undefined }
}

export function state(kernel: Kernel, { about, field, value, lost }: StateCall): Outcome {
  const { entity, fields } = known(kernel, about)
  const now = typeof value === 'number' ? value : known(kernel, value).entity
  const last = fields.get(field)
  if (last) kernel.sim.change(entity, field, last.value, now)
  else kernel.sim.begin(entity, field, now)
  fields.set(field, { value: now, lost })
  return { result: undefined }
}

/** Resets the volatile fields after a crash. */
export function forgetThings(kernel: Kernel): void {
  for (const { entity, fields } of kernel.things.values())
    for (const [field, last] of fields) {
      if (last.lost === null) continue
      kernel.sim.change(entity, field, last.value, last.lost)
      last.value = last.lost
    }
}
