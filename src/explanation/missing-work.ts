/** Words for the operations that only the baseline has, since the run has no sentence for them. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { capital } from '../analysis/wording/names.ts'
import type { Context } from './context.ts'
import {
  differs,
  eitherOf,
  isDownForGood,
  operationName,
  type Pair,
  type TimedOperation,
} from './operations.ts'

const isRepeated = (pairs: readonly Pair[], missing: TimedOperation): boolean =>
  pairs.some(({ after }) => after && operationName(after) === operationName(missing))

const othersOf = ({ length }: readonly unknown[]): string =>
  length === 1 ? 'one other operation' : `${length} other operations`

const timesOf = ({ length }: readonly unknown[]): string =>
  ['once', 'twice'][length - 1] ?? `${length} times`

/** Such as “P1 crashes before its request to enter”, if all these operations are those of a machine that is down for good. */
function crashBefore(
  model: LessonModel,
  pairs: readonly Pair[],
  [first, ...rest]: readonly TimedOperation[],
): string | undefined {
  if (!first || !isDownForGood(model, first) || rest.some(({ host }) => host !== first.host))
    return undefined
  const { machine, label } = first
  const areAlike = rest.every((each) => each.label === label)
  const ordinal = isRepeated(pairs, first) ? 'next ' : rest.length > 0 && areAlike ? 'first ' : ''
  return `${machine} crashes before its ${ordinal}${label}${areAlike ? '' : ` and ${othersOf(rest)}`}`
}

const missingOf = (pairs: readonly Pair[]): TimedOperation[] =>
  pairs.filter((each) => differs(each) && !each.after).map(eitherOf)

/** Whether the only work that is missing is a crashed machine's own. */
export const lacksOnlyCrashedWork = ({ run, pairs }: Context): boolean =>
  crashBefore(run.model, pairs, missingOf(pairs)) !== undefined

/** A sentence, or empty if no operation is missing. */
export function missingWork({
  run,
  pairs,
  changeNs,
}: Pick<Context, 'run' | 'pairs' | 'changeNs'>): string {
  const missing = missingOf(pairs)
  const [first, ...rest] = missing
  if (!first) return ''
  const crash = crashBefore(run.model, pairs, missing)
  if (crash) return `${crash}.`
  const alike = pairs.filter((each) => operationName(eitherOf(each)) === operationName(first))
  // A machine that has restarted may go on with its reads, so it is not the next one that is missing.
  if (alike.some(({ after }) => after && after.startNs >= changeNs)) {
    const [now, usual] = [alike.filter(({ after }) => after), alike.filter(({ before }) => before)]
    const others = rest.filter((each) => operationName(each) !== operationName(first))
    const fewer = `${capital(operationName(first), run.model.trace)} takes place ${timesOf(now)} instead of ${timesOf(usual)}`
    if (others.length === 0) return `${fewer}.`
    return `${fewer}, and ${othersOf(others)} ${others.length === 1 ? 'is' : 'are'} missing.`
  }
  const name = capital(
    operationName(first, isRepeated(pairs, first) ? 'next' : ''),
    run.model.trace,
  )
  return rest.length === 0
    ? `${name} does not take place.`
    : `${name} and ${othersOf(rest)} do not take place.`
}
