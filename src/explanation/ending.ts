/** How a run of the “What if?” map ends, and the sentence that says so. The work of the run without the fault decides. */
import { type InvariantStatus, invariantsAt } from '../analysis/invariants.ts'
import { inPictureWords } from '../analysis/lesson/picture-words.ts'
import { capital } from '../analysis/wording/names.ts'
import type { WrittenCase } from '../scenario/document/schema/case-schema.ts'
import type { ExplainedRun } from './explanation.ts'
import { addedTo } from './faults.ts'
import { missingWork } from './missing-work.ts'
import { fateSentence, isGood, operationsOf, type Pair, type TimedOperation } from './operations.ts'
import { type JudgedWork, judgedWork } from './work-at-end.ts'

/** `failed` means that work fails, is given up or never begins, but that nothing is wrong. */
export type EndResult = 'wrong' | 'blocked' | 'failed' | 'ok' | 'unknown'

interface Finding {
  /** The sentence of the invariant or operation that decides the result. Empty if a case decides, or nothing does. */
  readonly evidence: string
  /** Equal for findings that differ only in their machines and values, such as two requests that fail. */
  readonly kind: string
  /** What stands under the evidence: the message of an error in the code, a remedy, or that the goals are met nevertheless. */
  readonly message?: string
}

export interface Ending extends Finding {
  readonly result: EndResult
  /** The machines that wait as well as the one whose operation gives the evidence. */
  readonly alsoWaiting?: readonly string[]
  /** The run without the fault is wrong in the same way. */
  readonly isInherited?: boolean
  /** The evidence tells more than the operations' fates and the violations do, so a window ends where it changes. */
  readonly isOfWindow?: true
  /** The result is `blocked` only because a goal is not met, so nobody is known to wait. */
  readonly isOnlyUnmet?: true
}

/** The kind of an ending that is `ok` although the evidence tells of work that a crash has cost its own machine. */
export const OWN_LOSS = 'own loss'

export interface Trial {
  readonly run: ExplainedRun
  readonly baseline: ExplainedRun
  readonly pairs: readonly Pair[]
  /** The index of the operation in the experiment's headline. Where several decide alike, it gives the evidence. */
  readonly subject?: number | null | undefined
  /** The lost message that the experiment tells beside an unmet goal. */
  readonly loss?: string | undefined
  /** The sentence for a run in which every operation is done. */
  readonly success?: string
}

type EndedRun = Pick<ExplainedRun, 'model' | 'summary'>

const withoutStop = (sentence: string): string => sentence.replace(/\.$/, '')

const invariantsOf = ({ model }: EndedRun): readonly InvariantStatus[] =>
  invariantsAt(model, model.trace.length)

/** The liveness invariants, less the one that every run on the kernel has. */
export const goalsOf = (run: EndedRun): InvariantStatus[] =>
  invariantsOf(run).filter(({ kind, id }) => kind === 'liveness' && id !== 'quiesces')

/** An invariant that users wrote may have only a stock sentence, such as “The invariant is false”, and so it is named. */
function violationOf(run: EndedRun, kind: 'safety' | 'liveness'): Finding | undefined {
  const { model } = run
  const found = invariantsOf(run).find(
    (each) => each.state === 'violated' && (each.kind ?? 'safety') === kind,
  )
  if (!found) return undefined
  const { id, label, sentence } = found
  const isStock =
    model.work().operations.length === 0 || model.trace.notes?.checks.get(id)?.bareResult
  if (sentence && !isStock)
    return { evidence: withoutStop(inPictureWords(model, sentence)), kind: id }
  const name = `“${capital(label)}”`
  const evidence = kind === 'safety' ? `${name} is violated` : `The goal ${name} is not met`
  return { evidence, kind: id }
}

const chosenOf = (
  operations: readonly TimedOperation[],
  subject: Trial['subject'],
): TimedOperation | undefined => operations.find(({ index }) => index === subject) ?? operations[0]

/** Why an operation fails or what it waits for, without its machines and values. */
function causeOf({ model }: EndedRun, { state, result }: TimedOperation): string {
  const others = ['and', ...model.setup.hosts.map(({ name }) => name)]
  const words = state === 'done' ? [] : result.split(/[^\p{L}\p{N}]+/u)
  return words.filter((word) => !others.includes(word) && !/\d/.test(word)).join(' ')
}

export const findingOf = (run: EndedRun, operation: TimedOperation): Finding => ({
  evidence: fateSentence(operation),
  kind: `${operation.plural} ${operation.state} ${operation.isInterrupted} ${causeOf(run, operation)}`,
})

function wrongOf(run: EndedRun, subject?: Trial['subject']): Finding | undefined {
  const { error } = run.summary
  const wrong = operationsOf(run).filter(({ isWrong }) => isWrong)
  const operation = chosenOf(wrong, subject)
  return (
    (operation && findingOf(run, operation)) ??
    violationOf(run, 'safety') ??
    (error && {
      evidence: `The code has an error in line ${error.line}`,
      kind: `${error.line}`,
      message: error.message,
    })
  )
}

/** Says what is wrong in a run: a safety violation, a wrong result or an error in its code. */
export const wrongIn = (run: EndedRun): string | undefined => wrongOf(run)?.evidence

function waitingEnding(run: EndedRun, { waiting }: JudgedWork): Ending | undefined {
  const [operation] = waiting
  if (!operation) return undefined
  const others = waiting.filter(({ host, isShared }) => !isShared && host !== operation.host)
  const alsoWaiting = [...new Set(others.map(({ machine }) => machine))]
  return { result: 'blocked', ...findingOf(run, operation), alsoWaiting }
}

/** The sentence for the first of these operations that fails, or else for those that never begin. */
function lossOf(
  { run, baseline, pairs, subject }: Trial,
  lost: readonly Pair[],
): Finding | undefined {
  const ended = lost.flatMap(({ after }) => after ?? [])
  const operation = chosenOf(ended, subject)
  if (operation) return findingOf(run, operation)
  if (lost.length === 0) return undefined
  const changeNs = addedTo(baseline, run)[0]?.time ?? 0
  const begun = pairs.filter(({ after }) => after)
  const sentence = missingWork({ run, pairs: [...begun, ...lost], changeNs })
  return { evidence: withoutStop(sentence), kind: 'missing' }
}

function goodEnding(trial: Trial, { done, ownLosses }: JudgedWork): Ending {
  const ownLoss = lossOf(trial, ownLosses)
  if (ownLoss) return { result: 'ok', evidence: ownLoss.evidence, kind: OWN_LOSS }
  if (done.length > 0) {
    const told = done.find((each) => each.index === trial.subject && isGood(each))
    const isAll = done.length === trial.pairs.length
    const summary = isAll
      ? (trial.success ?? 'All the work is done')
      : 'The fault makes no work fail'
    return { result: 'ok', evidence: told ? fateSentence(told) : summary, kind: 'done' }
  }
  // A refusal decides the result only if there is no other work.
  const refused = trial.pairs.find(({ after }) => after?.isRefused)?.after
  if (refused) return { result: 'failed', ...findingOf(trial.run, refused) }
  return goalsEnding(trial.run)
}

const isMet = ({ state }: InvariantStatus): boolean => state === 'holds' || state === 'met so far'

/** The first goal that is met only because no node of a class is left for it to read. */
export function vacuousGoal(run: EndedRun): Finding | undefined {
  for (const { id, label } of goalsOf(run).filter(isMet)) {
    const { node, kind } = run.model.trace.notes?.checks.get(id)?.leftOut?.last ?? {}
    if (!node) continue
    const evidence = `The goal “${capital(label)}” holds only because it leaves out ${node}, which has crashed`
    return { evidence, kind: id, message: `Write states(${kind}, crashed=True) to include it.` }
  }
  return undefined
}

/** Judges a run that has no work, and no goal that is violated. */
function goalsEnding(run: EndedRun): Ending {
  const goals = goalsOf(run)
  const [goal, ...others] = goals
  if (!goal || !goals.every(isMet)) return { result: 'unknown', evidence: '', kind: '' }
  const name = others.length > 0 ? 'Every goal' : `The goal “${capital(goal.label)}”`
  const leftOut = goals.map(({ id }) => run.model.trace.notes?.checks.get(id)?.leftOut)
  const vacuous = vacuousGoal(run)
  if (vacuous) return { result: 'failed', ...vacuous, isOfWindow: true }
  if (!leftOut.some(Boolean)) return { result: 'ok', evidence: `${name} is met`, kind: 'goals' }
  const evidence = `${name} is met, but only by the machines that still run`
  return { result: 'ok', evidence, kind: 'goals of survivors', isOfWindow: true }
}

function unmetEnding({ run, loss }: Trial): Ending | undefined {
  const unmet = violationOf(run, 'liveness')
  if (!unmet || !loss) return unmet && { result: 'blocked', ...unmet }
  const evidence = `${unmet.evidence}; ${loss}`
  return { result: 'blocked', evidence, kind: `${unmet.kind} loses`, isOfWindow: true }
}

const CASE_RESULTS = { succeeds: 'ok', fails: 'failed', blocks: 'blocked' } as const

/** `effect` is that of the run's case. */
export function endingOf(trial: Trial, effect?: WrittenCase['effect']): Ending {
  const { run, baseline, pairs, subject } = trial
  const wrong = wrongOf(run, subject)
  if (wrong) {
    const isInherited =
      pairs.every(({ change }) => change !== 'wrong') &&
      wrongOf(baseline, subject)?.evidence === wrong.evidence
    return { result: 'wrong', ...wrong, isInherited }
  }
  if (effect && effect !== 'harms') return { result: CASE_RESULTS[effect], evidence: '', kind: '' }
  // A crash excuses an operation, but not the machines that are left waiting for it.
  const abandoned = operationsOf(run).find(({ leavesWaiting }) => leavesWaiting)
  if (abandoned) return { result: 'blocked', ...findingOf(run, abandoned) }
  const work = judgedWork(run, baseline, pairs)
  const waiting = waitingEnding(run, work)
  const blocked = waiting ?? unmetEnding(trial)
  if (effect === 'harms') return { result: blocked ? 'blocked' : 'wrong', evidence: '', kind: '' }
  // A system's own liveness check is also violated by work that is given up cleanly, such as an open without a name server.
  const { protocol, scripts } = run.model.setup
  if (waiting) return waiting
  if (blocked && (protocol || scripts)) return { ...blocked, isOnlyUnmet: true }
  // What a crashed client has begun may go on elsewhere, and so its sequel is not said not to take place.
  const isSequel =
    work.losses.length > 0 && work.losses.every(({ before, after }) => !after && before?.isShared)
  const begun = isSequel ? work.ownLosses.filter(({ after }) => after) : []
  const loss = lossOf(trial, [...begun, ...work.losses])
  return loss ? { result: 'failed', ...loss } : (blocked ?? goodEnding(trial, work))
}
