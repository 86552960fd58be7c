/** Pairs a run's operations with its baseline's by machine, label and ordinal, and says how each pair differs. */
import { pushTo } from '../analysis/lesson/sorted.ts'
import { machineName } from '../analysis/lesson/work.ts'
import { Kind } from '../simulation/trace/kinds.ts'
import { NONE } from '../simulation/trace/record.ts'
import type { Operation } from '../simulation/trace/work.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'

export interface TimedOperation extends Operation {
  /** Its place among the run's operations. */
  readonly index: number
  readonly machine: string
  readonly startNs: number
  /** For one that waits, the end of the run. */
  readonly endNs: number
  readonly isInterrupted: boolean
}

export interface Pair {
  readonly before: TimedOperation | undefined
  readonly after: TimedOperation | undefined
  /** A pair is `cut short` if the end of either run leaves nothing to compare. */
  readonly change: 'none' | 'wrong' | 'unfinished' | 'result' | 'missing' | 'added' | 'cut short'
}

export const statesItsWork = ({ run, baseline }: Experiment): boolean =>
  [run, baseline].some((each) => each && each.model.work().operations.length > 0)

export function operationsOf({
  model,
  summary,
}: Pick<ExplainedRun, 'model' | 'summary'>): TimedOperation[] {
  const { trace } = model
  return model.work().operations.map((each, index) => ({
    ...each,
    index,
    machine: machineName(model, each.host),
    startNs: trace.time(each.start),
    endNs: each.end === NONE ? summary.simulatedNs : trace.time(each.end),
    isInterrupted: each.end !== NONE && trace.kind(each.end) === Kind.crash,
  }))
}

export const durationOf = ({ startNs, endNs }: TimedOperation): number => endNs - startNs
export const isGood = ({ state, isWrong }: Operation): boolean => state === 'done' && !isWrong
export const eitherOf = ({ before, after }: Omit<Pair, 'change'>): TimedOperation =>
  (after ?? before) as TimedOperation
export const differs = ({ change }: Pair): boolean => change !== 'none' && change !== 'cut short'
export const isAmount = ({ change }: Pair): boolean => change === 'added' || change === 'missing'

/** How much longer an operation takes than in the baseline. One that merely starts later has no delay. */
export const delayOf = ({ before, after }: Pair): number =>
  before && after && after.state !== 'waiting' ? durationOf(after) - durationOf(before) : 0

/** Two durations differ visibly if they do in their first two digits: 5.28 ms and 5.31 ms do not. */
const differsVisibly = (before: number, after: number): boolean =>
  before.toPrecision(2) !== after.toPrecision(2)

export const takesOtherTime = (pair: Pair): boolean =>
  delayOf(pair) !== 0 &&
  differsVisibly(durationOf(eitherOf(pair)), durationOf(eitherOf(pair)) - delayOf(pair))

export const isSlower = (pair: Pair): boolean => delayOf(pair) > 0 && takesOtherTime(pair)

export const operationName = ({ machine, label, isShared }: TimedOperation, ordinal = ''): string =>
  [isShared ? 'The' : `${machine}’s`, ordinal, label].filter(Boolean).join(' ')

/** The system's own sentence. Code that gives none is quoted by its label and its result. */
export function fateSentence(after: TimedOperation): string {
  const { state, result, sentence } = after
  const predicate = {
    done: result ? `returns ${result}` : 'is done',
    failed: result ? `fails: ${result}` : 'fails',
    waiting: result ? `waits for ${result}` : 'does not end',
  }[state]
  return sentence ?? `${operationName(after)} ${predicate}`
}

export function changeOf(before: Operation | undefined, after: TimedOperation): Pair['change'] {
  const { state, result, isWrong, isRefused, isInterrupted } = after
  if (before?.state === state && before.result === result && !before.isWrong === !isWrong)
    return 'none'
  if (isWrong && !before?.isWrong) return 'wrong'
  if (state !== 'done' && (before ? isGood(before) : !isRefused))
    return isInterrupted ? 'result' : 'unfinished'
  return before ? 'result' : 'added'
}

/** Whether the machine of a baseline's operation has crashed before that begins, and never restarts. */
export const isDownForGood = (
  { outages, trace }: ExplainedRun['model'],
  { host, startNs, isShared }: TimedOperation,
): boolean =>
  !isShared &&
  outages.some((each) => each.host === host && each.end === NONE && trace.time(each.at) <= startNs)

/** In the order of their starts, and then those that only the baseline has. */
export function pairsOf(run: ExplainedRun, baseline: ExplainedRun | null | undefined): Pair[] {
  const [own = [], usual = []] = [run, baseline].map((each) => (each ? operationsOf(each) : []))
  const keyOf = ({ machine, label, isShared }: TimedOperation): string =>
    isShared ? label : `${machine} ${label}`
  const unpaired = new Map<string, TimedOperation[]>()
  for (const each of usual.toReversed()) pushTo(unpaired, keyOf(each), each)
  const longest = [...own, ...usual]
    .filter(({ state }) => state === 'done')
    .reduce((most, each) => Math.max(most, durationOf(each)), 0)
  const isCutShort = (each: TimedOperation | undefined, { summary }: ExplainedRun): boolean =>
    each?.state === 'waiting' &&
    summary.endReason !== 'quiescent' &&
    (each.isUnderWay ?? durationOf(each) <= longest)
  // A small shift in time decides whether an operation this near to the end begins at all.
  const isAtEnd = ({ startNs }: TimedOperation): boolean =>
    run.summary.endReason !== 'quiescent' && run.summary.simulatedNs - startNs <= longest
  const pairs = own.map((after): Pair => {
    const before = unpaired.get(keyOf(after))?.pop()
    const isOpen = isCutShort(after, run) || (isGood(after) && isCutShort(before, baseline ?? run))
    const change =
      isOpen || (baseline && !before && isGood(after) && isAtEnd(after))
        ? 'cut short'
        : changeOf(before, after)
    return { before, after, change }
  })
  // A machine that is merely late gets through less of a workload that stops at a fixed time.
  const isBehind = ({ machine, host, isShared }: TimedOperation): boolean => {
    const its = pairs.filter(({ after }) => after?.machine === machine)
    const { before, after } = its.at(-1) ?? {}
    return (
      !isShared &&
      run.summary.endReason !== 'quiescent' &&
      !run.model.outages.some((each) => each.host === host) &&
      its.every((each) => each.change === 'none' && isGood(eitherOf(each))) &&
      (after?.endNs ?? 0) > (before?.endNs ?? 0)
    )
  }
  const missing = [...unpaired.values()].flat().sort((a, b) => a.start - b.start)
  return [
    ...pairs,
    ...missing.map(
      (before): Pair => ({
        before,
        after: undefined,
        change:
          (isAtEnd(before) && !isDownForGood(run.model, before)) || isBehind(before)
            ? 'cut short'
            : 'missing',
      }),
    ),
  ]
}
