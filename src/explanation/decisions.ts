/** Finds the decisions that a run makes and its baseline does not. */
import type { LessonModel } from '../analysis/lesson/model.ts'
import { groupBy } from '../base/group-by.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import type { Decision } from '../simulation/trace/work.ts'

export const inWords = ({ act, reason }: Decision): string => `${act}\n${reason}`
export const byMachineAndRule = ({ host, rule }: Decision): string => `${host} ${rule}`
export const byEntryAndWords = (each: Decision, entriesBefore: number): string =>
  `${entriesBefore} ${each.host} ${inWords(each)}`

/** Whether any machine of a run states a decision in the same words. */
export const isStatedIn = (model: LessonModel | undefined, decision: Decision): boolean =>
  !!model?.work().decisions.some((each) => inWords(each) === inWords(decision))

const OF_FAULTS: readonly number[] = [Kind.crash, Kind.isolated]

/** What a system says of a crash or a partition belongs to that fault, and is no decision. */
export const decisionsIn = ({ trace, work }: LessonModel): Decision[] =>
  work().decisions.filter(({ at, isTiming }) => !isTiming && !OF_FAULTS.includes(trace.kind(at)))

/**
 * The decisions from `sinceNs` on that a machine states more often than in the baseline. If A resends a request once in the
 * baseline and twice in the run, both resends count, because nothing tells which of them is the extra one.
 */
export function newDecisions(
  model: LessonModel,
  baseline: LessonModel | undefined,
  sinceNs: number,
): Decision[] {
  const grouped = (run: LessonModel): Map<string, Decision[]> =>
    groupBy(
      decisionsIn(run).filter(({ at }) => run.trace.time(at) >= sinceNs),
      (each) => `${run.trace.nameOf(each.host)} ${inWords(each)}`,
    )
  const usual = baseline && grouped(baseline)
  const found = new Set(
    [...grouped(model)].flatMap(([key, own]) =>
      own.length > (usual?.get(key)?.length ?? 0) ? own : [],
    ),
  )
  return model.work().decisions.filter((each) => found.has(each))
}
