/** A step's `look` names entities, whereas the picture highlights labels. */

import { countWhile } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import type { StepPlace } from '../story/story-steps.ts'
import type { LessonModel } from './model.ts'

const ITEMS_SEARCHED = 1000

/** Replaces `*` with the process, or else the host, of the step's record. */
export function resolveLook(trace: Trace, at: StepPlace['at'], look: readonly string[]): string[] {
  return look.flatMap((name) => {
    if (name !== '*') return name
    const record = !at || 'ms' in at ? NONE : findRecord(trace, at)
    if (record === NONE) return []
    const owner = [EntityType.process, EntityType.host]
      .map((type) => trace.within(trace.entity(record), type))
      .find((entity) => entity !== NONE)
    return owner === undefined ? [] : trace.nameOf(owner)
  })
}

const isWithin = (name: string, outer: string): boolean =>
  name.startsWith(outer) && /^($|[./@])/.test(name.slice(outer.length))

/** The highlight patterns for an entity: its message within the first `prefix` records, or else its lane and machine. */
export function patternsOfEntity(model: LessonModel, name: string, prefix: number): string[] {
  const { trace, items, lanes, cards } = model
  if (trace.find(name) === NONE) return []
  const end = name.includes('/') ? countWhile(items.all, ({ at }) => at < prefix) : 0
  const item = items.all
    .slice(Math.max(0, end - ITEMS_SEARCHED), end)
    .findLast(({ entity }) => entity !== NONE && isWithin(trace.nameOf(entity), name))
  if (item) return [`${item.node.name}: ${item.label}`]
  const nodes = [...lanes, ...cards].filter(({ id }) => isWithin(name, id) || isWithin(id, name))
  return nodes.length > 0 ? nodes.map((node) => node.name) : [name]
}
