/** Finds who followed which rule when. */

import { cached } from '../../base/cached.ts'
import { countWhile } from '../../base/search.ts'
import { fieldOrColumn } from '../../simulation/trace/columns.ts'
import type { Cursor } from '../../simulation/trace/cursor.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { identityMatcher, recordMatcher } from '../../simulation/trace/matching.ts'
import { kindNumber, type RecordName, storedValue } from '../../simulation/trace/named-record.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type {
  LineEvidence,
  RecordPattern,
  RunEvidence,
  RunRecordEvidence,
  RunRole,
} from '../../simulation/trace/run-rules.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { Highlights } from '../lesson/highlights.ts'
import type { Item, LessonModel } from '../lesson/model.ts'
import { indexesOf } from '../lesson/records.ts'
import { handlerAt } from '../protocol/handlers.ts'
import { effectsOf } from '../story/story-steps.ts'

export interface Following {
  readonly record: RecordIndex
  readonly host: EntityId
  /** The rule's id. */
  readonly rule: string
  readonly isQuiet: boolean
}

interface Match extends Pick<Following, 'record' | 'host'> {
  /** The line of a Python handler, for a decision or a piece of code, which has no record of its own. */
  readonly line?: number | undefined
  /** The next record after a decision. */
  readonly before?: RecordIndex
}

function matcherOf(
  trace: Trace,
  pattern: RecordPattern | LineEvidence,
): (record: RecordIndex) => boolean {
  if ('kind' in pattern) return recordMatcher(trace, pattern)
  const wanted = new RegExp(`,${pattern.lines.join(pattern.inARow ? ',' : ',(?:.*,)?')},`)
  return (record) =>
    trace.kind(record) === Kind.linesExecuted &&
    wanted.test(`,${trace.field(record, 'linesExecuted', 'lines')},`)
}

function lineMatches(trace: Trace, evidence: LineEvidence): Match[] {
  return indexesOf(trace, 'linesExecuted')
    .filter(matcherOf(trace, evidence))
    .map((record) => ({ record, host: trace.entity(record), line: evidence.lines[0] }))
}

function recordMatches(trace: Trace, evidence: RunRecordEvidence): Match[] {
  const { kind, by, unless } = evidence
  const field = by === undefined ? undefined : fieldOrColumn(kindNumber(kind) ?? 0, by)
  const isExcluded = unless && matcherOf(trace, unless)
  return indexesOf(trace, kind as RecordName)
    .filter(recordMatcher(trace, evidence))
    .filter((record) => !(isExcluded && effectsOf(trace, record).some(isExcluded)))
    .map((record) => {
      const entity = field
        ? storedValue(field, trace.a(record), trace.b(record))
        : trace.entity(record)
      return { record, host: entity < 0 ? NONE : trace.within(entity, EntityType.host) }
    })
}

/** Where the messages with this label are sent. The label may omit their fields, as in a step's `highlight`. */
export function sendingsOf(model: LessonModel, label: string): (Match & Pick<Item, 'tone'>)[] {
  const labels = new Highlights([label], model)
  return model.unfolded.all
    .filter((item) => item.type === 'message' && labels.ofLabel(item).length > 0)
    .map(({ at, node, tone }) => ({ record: at, host: node.host, tone }))
}

export function matchesOf(model: LessonModel, evidence: RunEvidence): Match[] {
  if ('lines' in evidence) return lineMatches(model.trace, evidence)
  if ('message' in evidence) return sendingsOf(model, evidence.message)
  if (!('decides' in evidence)) return recordMatches(model.trace, evidence)
  const isMeant = identityMatcher(evidence.decides)
  return model
    .work()
    .decisions.flatMap(({ at, host, act, stated }) =>
      isMeant(act) ? { record: at, host, ...stated } : [],
    )
}

/** The machines that have a role, in the order of the scenario. */
export function hostsOfRole({ trace, setup }: LessonModel, { machines }: RunRole): EntityId[] {
  const tests = machines.map(identityMatcher)
  return setup.hosts
    .map(({ entity }) => entity)
    .filter((host) => tests.some((test) => test(trace.nameOf(host))))
}

/**
 * Puts a line between the messages that its handler sends before and after it. `order` tells apart the lines at one record.
 * The trace has only the first time that a handler reaches a line, so that is where a piece of code in a loop counts.
 */
function placeOf(
  trace: Trace,
  { record, line, before }: Match,
): { record: RecordIndex; order: number } {
  const handler = line === undefined ? undefined : handlerAt(trace, record)
  if (!handler) return { record, order: -1 }
  const { at, end, sends } = handler
  const lines = handler.lines.split(',')
  const order = lines.indexOf(`${line}`)
  const next = sends.find((send) =>
    before !== undefined
      ? send >= before
      : lines.indexOf(`${trace.field(send + 1, 'messageAddressed', 'line')}`) >= order,
  )
  if (next === sends[0]) return { record: at, order }
  return { record: next === undefined ? end : next - 1, order }
}

/** In the order of the trace, and within a Python handler in that of its code. Otherwise they are in the order of their rules. */
export const followingsOf = cached((model: LessonModel): readonly Following[] =>
  (model.setup.rules?.roles ?? [])
    .flatMap((role) => {
      const hosts = new Set(hostsOfRole(model, role))
      return role.rules.flatMap(({ id, evidence, isQuiet }) =>
        evidence
          .flatMap((each) => matchesOf(model, each))
          .flatMap((match) =>
            hosts.has(match.host)
              ? { ...placeOf(model.trace, match), host: match.host, rule: id, isQuiet }
              : [],
          ),
      )
    })
    .sort((a, b) => a.record - b.record || a.order - b.order)
    .map(({ order, ...following }) => following),
)

/** The followings that light their rules. */
export const litFollowingsOf = cached((model: LessonModel): readonly Following[] =>
  followingsOf(model).filter(({ isQuiet }) => !isQuiet),
)

/** The cursor that shows a following with its immediate effects, and before the next that lights a rule. */
export function cursorOfFollowing(model: LessonModel, { record }: Following): Cursor {
  const lit = litFollowingsOf(model)
  const next = lit[countWhile(lit, (each) => each.record <= record)]?.record ?? NONE
  const effects = effectsOf(model.trace, record, [next])
  return model.trace.cursorAfter(effects.at(-1) ?? record)
}

/** Where the next rule is followed, or with -1 the previous one. Quiet rules are skipped. Null if there is none. */
export function adjacentFollowing(model: LessonModel, from: Cursor, by: 1 | -1): Cursor | null {
  const lit = litFollowingsOf(model)
  const prefix = model.trace.prefix(from)
  const past = countWhile(lit, ({ record }) => record < prefix)
  if (by === 1) return lit[past] ? cursorOfFollowing(model, lit[past]) : null
  for (let i = past - 1; i >= 0; i--) {
    const cursor = cursorOfFollowing(model, lit[i] as Following)
    if (cursor.time < from.time || model.trace.prefix(cursor) < prefix) return cursor
  }
  return null
}
