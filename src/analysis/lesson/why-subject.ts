/** What "Why?" starts from in the Lesson view: the selection, else the failed invariant, else the step's event. */

import { countWhile } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import { recordToExplain } from '../inspector/record-to-explain.ts'
import { firstFailure } from '../invariants.ts'
import type { BarGrounds } from './declared-bar.ts'
import type { Item, LessonModel } from './model.ts'
import { verdictsOfBar } from './own-reasons.ts'

const ITEMS_SEARCHED = 2000

export interface Focus {
  readonly selection?: { readonly entity: string; readonly record?: RecordIndex | undefined } | null
  /** The items that the step highlights. */
  readonly highlighted?: readonly Item[]
}

/** Of a message, its loss is more telling than its arrival, and that more than its sending. */
function recordOf({ at, arrivals }: Item, prefix: number): RecordIndex {
  const past = arrivals.filter((arrival) => arrival.at < prefix)
  return (past.findLast(({ lost }) => lost) ?? (arrivals.length === 1 ? past[0] : null))?.at ?? at
}

function latestOf(items: readonly Item[], prefix: number): RecordIndex {
  const records = items.filter(({ at }) => at < prefix).map((item) => recordOf(item, prefix))
  return records.length === 0 ? NONE : Math.max(...records)
}

function recentItems({ unfolded: { all } }: LessonModel, prefix: number): readonly Item[] {
  const end = countWhile(all, ({ at }) => at < prefix)
  return all.slice(Math.max(0, end - ITEMS_SEARCHED), end)
}

/** A machine that waits for a lock is explained by that wait; any other by the last thing on its lanes. */
function ofMachine(model: LessonModel, host: EntityId, prefix: number): RecordIndex {
  const { trace } = model
  const wait = trace
    .childrenOf(host)
    .filter((child) => trace.typeOf(child) === EntityType.process)
    .map((process) => recordToExplain({ trace, prefix }, process))
    .find((record) => record !== NONE && trace.kind(record) === Kind.lockAwaited)
  if (wait !== undefined) return wait
  const records = recentItems(model, prefix).flatMap(({ at, node, arrivals }) =>
    node.host === host
      ? [at]
      : arrivals.filter(({ to, lost }) => to.host === host && !lost).map((arrival) => arrival.at),
  )
  const past = records.filter((record) => record < prefix)
  return past.length === 0 ? NONE : Math.max(...past)
}

/** The record at which a disk's request fails, or NONE. Like a message's loss, it is more telling than the start. */
function diskFailureOf({ trace }: LessonModel, open: RecordIndex): RecordIndex {
  const close = trace.kind(open) === Kind.diskOpen ? trace.closeOf(open) : NONE
  return close !== NONE && trace.field(close, 'diskClose', 'outcome') !== 'done' ? close : NONE
}

function ofSelection(
  model: LessonModel,
  { entity: name, record }: NonNullable<Focus['selection']>,
  prefix: number,
): RecordIndex {
  const { trace } = model
  const entity = trace.find(name)
  if (entity === NONE) return NONE
  if (record !== undefined && record < prefix) {
    const failure = diskFailureOf(model, record)
    if (failure < prefix) return failure
    const item = model.unfolded.all.find((each) => each.at === record && each.entity === entity)
    const isEvent = model.unfolded.all.some(({ at, type }) => at === record && type !== 'message')
    if (item && !isEvent) return recordOf(item, prefix)
    return verdictsOfBar(model, record, prefix)[0]?.at ?? record
  }
  const own = recentItems(model, prefix).filter(
    (item) => item.type === 'message' && trace.within(item.entity, trace.typeOf(entity)) === entity,
  )
  const isMessage = [EntityType.frame, EntityType.exchange].some(
    (type) => type === trace.typeOf(entity),
  )
  if (isMessage) return latestOf(own, prefix)
  const host = trace.within(entity, EntityType.host)
  return host === NONE ? NONE : ofMachine(model, host, prefix)
}

/** NONE if there is nothing to explain yet. */
export function subjectOf(model: LessonModel, prefix: number, focus: Focus): RecordIndex {
  const { selection, highlighted = [] } = focus
  if (selection) return ofSelection(model, selection, prefix)
  const candidates = [
    firstFailure(model, prefix)?.record ?? NONE,
    latestOf(highlighted, prefix),
    latestOf(recentItems(model, prefix), prefix),
    model.events.findLast((event) => event < prefix && event < model.trace.length - 1) ?? NONE,
  ]
  return candidates.find((record) => record !== NONE) ?? NONE
}

export interface SelectedStretch extends BarGrounds {
  readonly at: RecordIndex
  /** The record at which it ends, or the first that has not happened yet. */
  readonly end: RecordIndex
}

/** The stretch of a declared bar that begins at a record, if its system says what its words rest on. */
export function stretchOf(
  model: LessonModel,
  prefix: number,
  selected: { readonly name?: string | undefined; readonly at: RecordIndex } | null,
): SelectedStretch | undefined {
  if (!selected?.name) return undefined
  const { name, at } = selected
  const stretches = model.bars().flatMap((bar) => (bar.name === name ? bar.stretches : []))
  const { waitsFor = [], restsOn = [] } = stretches.findLast((each) => each.at === at) ?? {}
  const end = Math.min(prefix, stretches.find((each) => each.at > at)?.at ?? NONE)
  return at < prefix && waitsFor.length + restsOn.length > 0
    ? { at, end, waitsFor, restsOn }
    : undefined
}
