/** The lost messages that are told when a protocol or script misses its goal, both in the list and on the “What if?” map. */
import { recordsOf } from '../analysis/lesson/records.ts'
import { withoutMarks } from '../analysis/wording/marks.ts'
import { EntityType } from '../simulation/trace/entities.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import type { Context } from './context.ts'
import { failureFrom } from './counterexample/roots.ts'
import { stoppedMessages } from './counterexample/stopped.ts'
import type { PictureEvent } from './events.ts'
import { newFailures } from './failures.ts'
import { stoppedBy } from './list.ts'
import type { Point } from './points.ts'
import { lossSentence, messageName } from './sentences.ts'

/** The losses of one message, at each receiver that it misses. */
type Copies = readonly PictureEvent[]

/** The names of the messages that scripts post and never take, such as a second offer. */
function untakenIn(trace: Trace): Set<string> {
  const taken = new Set(recordsOf(trace, ['messageTaken']).map(({ entity }) => entity))
  const untaken = recordsOf(trace, ['messagePosted']).filter(({ entity }) => !taken.has(entity))
  return new Set(untaken.map(({ entity }) => trace.nameOf(entity)))
}

/** Nothing records what a script's goal depends on. A message that even the baseline never takes cannot matter to it. */
function lossesOfScript(context: Context): Copies[] {
  const { run, baseline, entries } = context
  const { trace } = run.model
  const untaken = baseline && untakenIn(baseline.model.trace)
  const mayMatter = ({ item }: PictureEvent): boolean =>
    !item || !untaken?.has(trace.nameOf(trace.within(item.entity, EntityType.exchange)))
  return entries.flatMap((fault) => {
    const losses = stoppedBy(context, fault).filter(mayMatter)
    return losses.length > 0 ? [losses.filter(({ item }) => item === losses[0]?.item)] : []
  })
}

/** Undefined unless the first new failure is such a goal. A protocol's are those of its counterexample. */
export function goalLosses(context: Context): Copies[] | undefined {
  const [status] = newFailures(context)
  if (status?.kind !== 'liveness') return undefined
  if (context.run.model.setup.scripts) return lossesOfScript(context)
  const failure = failureFrom(context, status)
  return failure?.stuck && stoppedMessages(context, failure, context.entries, [])
}

/**
 * The first of those losses that the list tells and that no later copy makes good. A clause has no place in time, as a point
 * of the list has, and so it must say if such a message has arrived before.
 */
export function lossClause(context: Context, points: readonly Point[]): string | undefined {
  for (const copies of goalLosses(context) ?? []) {
    const [{ at, item }] = copies as [PictureEvent]
    const arrivals = context.events.filter(
      (each) =>
        each.type === 'arrival' &&
        each.item?.node === item?.node &&
        copies.some((copy) => copy.node === each.node && messageName(copy) === messageName(each)),
    )
    const sentence = lossSentence(copies)
    const isListed = points.some((each) => each.sentence === sentence)
    if (!isListed || arrivals.some((each) => each.at > at)) continue
    const clause = withoutMarks(sentence).replace(/^The /, 'the ').replace(/\.$/, '')
    const hasCome = arrivals.some((each) => each.item?.dashed || !item?.dashed)
    return hasCome ? clause.replace(' does not reach ', ' no longer reaches ') : clause
  }
  return undefined
}
