/**
 * Objects that services show in the trace, such as a log, a lock or a transaction branch. They belong to the host, so
 * that stable state visibly outlives the process that wrote it, while a crash resets volatile state. No kernel or
 * program decision depends on them.
 */
import { type Outcome, SystemCall } from '../../engine/program.ts'
import { EntityType } from '../../trace/entities.ts'
import type { EntityId } from '../../trace/record.ts'
import type { Kernel } from '../kernel.ts'

export const OBJECT_TYPES = {
  log: EntityType.log,
  branch: EntityType.branch,
  lock: EntityType.lock,
  copy: EntityType.copy,
} as const
export interface TracedObject {
  readonly type: keyof typeof OBJECT_TYPES
  /** Its name on this host. */
  readonly name: string
}

/** One host's objects, each with its entity and the last recorded value of each field. */
export type TracedObjects = Map<
  string,
  { readonly entity: EntityId; readonly fields: Map<number, FieldState> }
>
interface FieldState {
  value: number
  lost: number | null
}

export class StateCall extends SystemCall<
  void,
  { about: TracedObject; field: number; value: number | TracedObject; lost: number | null }
> {}

/** Records a field of one of this host's objects. `lost` is its value after a crash, or null if it is stable. */
export function State(
  about: TracedObject,
  field: number,
  value: StateCall['args']['value'],
  lost: number | null,
): StateCall {
  return new StateCall({ about, field, value, lost })
}

export function findOrAddObject(kernel: Kernel, { type, name }: TracedObject) {
  const key = `${type} ${name}`
  const before = kernel.tracedObjects.get(key)
  if (before) return before
  const entity = kernel.sim.entity(OBJECT_TYPES[type], kernel.host, name)
  const object = { entity, fields: new Map<number, FieldState>() }
  kernel.tracedObjects.set(key, object)
  return object
}

export function state(kernel: Kernel, { about, field, value, lost }: StateCall['args']): Outcome {
  const { entity, fields } = findOrAddObject(kernel, about)
  const now = typeof value === 'number' ? value : findOrAddObject(kernel, value).entity
  const last = fields.get(field)
  if (last) kernel.sim.change(entity, field, last.value, now)
  else kernel.sim.begin(entity, field, now)
  fields.set(field, { value: now, lost })
  return { result: undefined }
}

/** Resets the volatile fields after a crash. */
export function forgetObjects(kernel: Kernel): void {
  for (const { entity, fields } of kernel.tracedObjects.values())
    for (const [field, last] of fields) {
      if (last.lost === null) continue
      kernel.sim.change(entity, field, last.value, last.lost)
      last.value = last.lost
    }
}
