/** The types of inspector content, and helpers that read an entity's state. */
import { fieldInfo } from '../../simulation/trace/fields.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { CostRow, RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { Strip } from './byte-strip.ts'

export interface Badge {
  readonly word: string
  readonly tone: 'loss' | 'reply' | 'plain'
}
export interface Fact {
  readonly term: string
  readonly value: string
  readonly mono?: boolean
  /** The record that set the value. A fact that has just changed is highlighted. */
  readonly since?: RecordIndex
}
export interface Inspection {
  readonly title: string
  readonly badge: Badge | null
  readonly facts: readonly Fact[]
  readonly strip: Strip | null
  /** A remark shown beside the facts, such as what only a global observer knows. */
  readonly note: string | null
  readonly costs: readonly CostRow[]
  /** The record that "Why?" explains, or NONE. */
  readonly record: RecordIndex
}

export interface Looked {
  readonly trace: Trace
  readonly setup: RunSetup
  readonly prefix: number
  readonly time: number
}

export type Look = (at: Looked, entity: EntityId) => Omit<Inspection, 'record'>

export const nothing = { badge: null, strip: null, note: null, costs: [] } as const

export function sinceLastChange(
  { trace, prefix }: Looked,
  entity: EntityId,
  field: number,
): { since?: number } {
  const since = trace.lastChange(entity, field, prefix)
  return since === NONE ? {} : { since }
}
export function enumValue({ trace, prefix }: Looked, entity: EntityId, field: number): string {
  const value = trace.value(entity, field, prefix)
  return value === undefined ? '' : (fieldInfo(field)?.words?.[value] ?? String(value))
}
