/** The picture of a counterexample: only the messages and the variables that matter. */

import { isOutage } from '../../analysis/lesson/is-outage.ts'
import type { Addition } from '../../analysis/lesson/picture-mode.ts'
import type { Subject } from '../../analysis/lesson/subject.ts'
import { changesOf, handlerAt } from '../../analysis/protocol/handlers.ts'
import { groupBy } from '../../base/group-by.ts'
import type { Operation } from '../../simulation/trace/dependencies.ts'
import { NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Context } from '../context.ts'
import type { Failure } from './roots.ts'
import type { Stop } from './stops.ts'

const MOST_OPERATIONS = 4
const TONES = { witness: 'loss', excludes: 'strong', other: 'muted' } as const

/** Draws operations as bars: the one that cannot be placed, those that exclude it, and the latest others. */
function operationsOf({ evidence, witness }: Failure): Addition[] {
  const begun = evidence.operations.filter(({ call }) => call.record <= witness)
  const endOf = ({ returned }: Operation): RecordIndex => returned?.record ?? NONE
  const latest = begun.toSorted((a, b) => endOf(b) - endOf(a)).slice(0, MOST_OPERATIONS)
  return begun
    .filter((each) => latest.includes(each) || each.role !== 'other')
    .map((each) => ({
      ...{ at: each.call.record, end: endOf(each), host: each.call.host },
      label: each.role === 'witness' ? `✕ ${each.label}` : each.label,
      tone: TONES[each.role],
    }))
}

export function subjectOf(context: Context, failure: Failure, stops: readonly Stop[]): Subject {
  const { model } = context.run
  const operations = operationsOf(failure)
  // An operation's bar already shows what the client records, so it replaces the mark.
  const marks = stops.flatMap(({ mark }) =>
    mark && !operations.some(({ at, end }) => at === mark.at || end === mark.at) ? mark : [],
  )
  const drawn = [...new Set(stops.flatMap((stop) => stop.drawn))]
  const begin = Math.min(...drawn, ...stops.map(({ at }) => at))
  const bars = model.unfolded.all.filter(
    ({ type, at, end }) => type === 'span' && at <= failure.witness && end >= begin,
  )
  return {
    mode: 'counterexample',
    labels: drawn.length > 4 ? 'names' : 'values',
    additions: [...operations, ...marks],
    rounds: {
      needed: [
        ...drawn,
        ...operations.map(({ at }) => at),
        ...bars.filter((bar) => isOutage(model.trace, bar)).map(({ at }) => at),
      ],
      wanted: marks.toReversed().map(({ at }) => [at]),
      optional: bars.length > 0 ? [bars.map(({ at }) => at)] : [],
    },
  }
}

/**
 * The variables for the table: the invariant's, those that the steps name most often, and then their handlers' others.
 * It searches the code, because a variable that is never written is in no chain.
 */
export function variablesOf(
  { document, run }: Context,
  { evidence }: Failure,
  stops: readonly Stop[],
): string[] {
  const code = document.protocol?.split(/\r\n?|\n/) ?? []
  const known = new Set(
    [...changesOf(run.model.trace).values()].flatMap((each) => [...each.keys()]),
  )
  const namesIn = (lines: readonly number[]): string[] =>
    lines.flatMap((line) => code[line - 1]?.match(/(?<=\bself\.)\w+/g) ?? [])
  const ofStop = ({ writes, lines, conditions = [] }: Stop): string[] => [
    ...writes.map(({ variable }) => variable),
    ...namesIn([...lines, ...conditions]),
  ]
  const executed = stops.flatMap(({ at, isFault }) =>
    isFault ? [] : (handlerAt(run.model.trace, at)?.lines.split(',').map(Number) ?? []),
  )
  const mentions = [...groupBy(stops.flatMap(ofStop), (name) => name)]
  const names = [
    ...evidence.variables.map(({ name }) => name),
    ...mentions.sort(([, a], [, b]) => b.length - a.length).map(([name]) => name),
    ...namesIn(executed),
  ]
  return [...new Set(names)].filter((name) => known.has(name))
}
