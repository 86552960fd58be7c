/** A line's heading, for the outcomes that an experiment's headline would not describe well in the map's list. */

import { fewOrCounted } from '../base/words.ts'
import type { Ending } from '../experiment/ending.ts'
import type { ExplainedRun } from '../experiment/explanation.ts'
import { NO_CHANGE } from '../experiment/headline.ts'
import { crashBefore } from '../experiment/missing-work.ts'
import { differs, fateSentence, type Pair } from '../experiment/operations.ts'
import type { FaultOutcome } from './results/windows.ts'

type Told = Pick<FaultOutcome, 'verdict' | 'title'>

/** A headline names only one of the machines that wait, and which one depends on the instant of the fault. */
function allWaiting({ evidence, alsoWaiting: names = [] }: Ending): string | undefined {
  if (names.length === 0) return undefined
  const others = fewOrCounted(names, 'other machines')
  return `${evidence}; ${others} also ${names.length === 1 ? 'waits' : 'wait'}`
}

/** The only effect of a crash may be that its machine never begins one operation. */
function crashBeforeWork({ model }: ExplainedRun, pairs: readonly Pair[]): string | undefined {
  const [only, ...others] = pairs.filter(differs)
  if (!only?.before || only.after || others.length > 0) return undefined
  return crashBefore(model, pairs, [only.before])
}

/** If a fault changes nothing, the headline may quote the operation that it strikes, which would seem to be singled out on every machine's row. */
function noEffect(pairs: readonly Pair[], { verdict, title }: Told): string | undefined {
  const isQuoted = pairs.some(({ after }) => after && fateSentence(after) === title)
  return verdict === 'no effect' && (isQuoted || title === NO_CHANGE)
    ? 'No operation is affected'
    : undefined
}

export const headingOf = (
  run: ExplainedRun,
  pairs: readonly Pair[],
  ending: Ending,
  told: Told,
): string | undefined =>
  ending.result === 'ok'
    ? (crashBeforeWork(run, pairs) ?? noEffect(pairs, told))
    : allWaiting(ending)
