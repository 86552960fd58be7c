/** Collects a run's operations and decisions: those that its code stated, and those that its records tell. */

import { groupBy } from '../../base/group-by.ts'
import { countWhile } from '../../base/search.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { type EntityId, NONE, type RecordIndex } from '../../simulation/trace/record.ts'
import type { Decision, Operation, Work } from '../../simulation/trace/work.ts'
import { literal } from '../wording/marks.ts'
import type { When, Where } from './description.ts'
import type { LessonModel } from './model.ts'
import { byRecord } from './sorted.ts'

type Grounds = { readonly restsOn?: readonly (When | undefined)[] | undefined }

export interface WorkDraft {
  /** The finished picture, for the labels of its messages. */
  readonly model: LessonModel
  /** One that waits has no end. */
  operation(
    start: When,
    end: When | undefined,
    where: Where,
    operation: Omit<Operation, 'host' | 'start' | 'end' | 'restsOn'> &
      Grounds & {
        /** If a user's call on that machine ends at the same instant, this only adds the sentence and grounds to it. */
        readonly mayBeAsked?: boolean
        /** A few words that follow the result of such a call in the Sandbox. The result itself stays as programs read it. */
        readonly remark?: string | undefined
      },
  ): void
  /** The rule is the act by default, so give one if the act holds values or has several reasons. */
  because(
    at: When,
    where: Where,
    act: string,
    reason: string,
    options?: Partial<
      Pick<
        Decision,
        | 'rule'
        | 'isShared'
        | 'isTiming'
        | 'isConclusion'
        | 'metric'
        | 'changesStage'
        | 'about'
        | 'waitsFor'
      >
    > &
      Grounds,
  ): void
  /** A rule, without times, that says why the operation which ends at `at` takes as long as it does. `metric` measures that time. */
  timing(at: When, where: Where, act: string, reason: string, metric?: string): void
  /** Rewords the decisions so far, with what the programs that stated them cannot know. */
  reword(change: (decision: Decision) => Decision): void
  /** Does the same for the operations so far. */
  rewordOperations(change: (operation: Operation) => Operation): void

  /** The decisions that a process has stated from one record to another. */
  statedBy(process: EntityId, from?: When, to?: When): readonly Decision[]
  /** The records at which any program has stated a decision under this rule. */
  statedAs(rule: string): readonly RecordIndex[]
}

export type WorkDescription = (work: WorkDraft) => void

const indexOf = (when: When = NONE): RecordIndex => (typeof when === 'number' ? when : when.index)

const groundsOf = ({ restsOn = [] }: Grounds): RecordIndex[] =>
  restsOn.map((each) => indexOf(each)).filter((each) => each !== NONE)

function afterCrash(model: LessonModel, operation: Operation): Operation {
  const { outages, trace } = model
  const { host, start, state, durable, label } = operation
  if (state !== 'waiting') return operation
  const isDown = outages.some((each) => each.host === host && each.end === NONE)
  if (durable)
    return isDown && !operation.isShared
      ? { ...operation, result: `${operation.result}, while ${trace.nameOf(host)} is down` }
      : operation
  const crash = outages.find((each) => each.host === host && each.at > start)
  if (!crash) return operation
  const sentence = `${machineName(model, host)}’s ${label} is cut short by a crash`
  return {
    ...operation,
    state: 'failed',
    end: crash.at,
    result: 'interrupted',
    sentence,
    restsOn: [],
  }
}

/** A decision may quote an argument, and is put into sentences that have marks. */
function asTyped(decision: Decision): Decision {
  const [act, reason] = [literal(decision.act), literal(decision.reason)]
  return act === decision.act && reason === decision.reason
    ? decision
    : { ...decision, act, reason }
}

/** What follows its end is no ground of an operation, unless it shows that the result was wrong. */
function withinItsTime({ trace }: LessonModel, operation: Operation): Operation {
  const { end, isWrong, restsOn = [] } = operation
  if (isWrong || end === NONE) return operation
  return {
    ...operation,
    restsOn: restsOn.filter((at) => at !== NONE && trace.time(at) <= trace.time(end)),
  }
}

function findersOf(stated: readonly Decision[]): Pick<WorkDraft, 'statedBy' | 'statedAs'> {
  const sorted = stated.toSorted(byRecord)
  const [byProcess, byRule] = [
    groupBy(sorted, ({ process }) => process),
    groupBy(sorted, ({ rule }) => rule),
  ]
  return {
    statedBy: (process, from = 0, to = NONE) => {
      const own = byProcess.get(process) ?? []
      return own.slice(
        countWhile(own, ({ at }) => at < indexOf(from)),
        countWhile(own, ({ at }) => at <= indexOf(to)),
      )
    },
    statedAs: (rule) => byRule.get(rule)?.map(({ at }) => at) ?? [],
  }
}

const isDownAt = ({ outages }: LessonModel, host: EntityId, record: RecordIndex): boolean =>
  outages.some((each) => each.host === host && each.at <= record && record < each.end)

function changeEach<T>(list: T[], change: (each: T) => T): void {
  for (const [i, each] of list.entries()) list[i] = change(each)
}

export function collectWork(model: LessonModel, descriptions: readonly WorkDescription[]): Work {
  const { trace } = model
  const asked = trace.notes?.work.operations ?? []
  const operations = [...asked]
  const decisions = [...(trace.notes?.work.decisions ?? [])]
  const hostOf = (where: Where): EntityId =>
    trace.within(typeof where === 'string' ? trace.find(where) : where, EntityType.host)

  const draft: WorkDraft = {
    model,
    operation: (start, end, where, { mayBeAsked, remark, ...given }) => {
      const described = {
        ...given,
        host: hostOf(where),
        start: indexOf(start),
        end: indexOf(end),
        restsOn: groundsOf(given),
      }
      const place = mayBeAsked
        ? asked.findIndex(
            (each) =>
              each.host === described.host && trace.time(each.end) === trace.time(described.end),
          )
        : -1
      const call = asked[place]
      const { sentence, isWrong, harm, restsOn } = described
      if (call)
        operations[place] = {
          ...call,
          ...(remark && { remark, words: `${call.result} (${remark})` }),
          sentence: call.sentence ?? sentence,
          isWrong,
          harm,
          restsOn: [...restsOn, call.end],
        }
      else operations.push(described)
    },
    timing: (at, where, act, reason, metric) => {
      // Other machines may end an operation whose own machine has crashed.
      if (!isDownAt(model, hostOf(where), indexOf(at)))
        draft.because(at, where, act, reason, { isTiming: true, metric })
    },

    ...findersOf(decisions),

    reword: (change) => changeEach(decisions, change),
    rewordOperations: (change) => changeEach(operations, change),
    because: (at, where, act, reason, options = {}) =>
      decisions.push({
        at: indexOf(at),
        host: hostOf(where),
        act,
        reason,
        rule: act,
        ...options,
        restsOn: groundsOf(options),
      }),
  }
  for (const describe of descriptions) describe(draft)
  return {
    operations: operations
      .map((each) => withinItsTime(model, afterCrash(model, each)))
      .sort((a, b) => a.start - b.start),
    // At one record, the kernel decides before the program that it wakes.
    decisions: decisions
      .map(asTyped)
      .sort((a, b) => a.at - b.at || Number(!a.isShared) - Number(!b.isShared)),
  }
}

export const machineName = ({ cards, trace }: LessonModel, host: EntityId): string =>
  cards.find(({ id }) => id === trace.nameOf(host))?.name ?? trace.nameOf(host)

/** Translates identifiers of machines into the names on their cards. */
export const machineNamer =
  (model: LessonModel | null) =>
  (machine: string): string =>
    model?.cards.find(({ id }) => id === machine)?.name ?? machine

export const decisionSentence = (model: LessonModel, { host, act, reason }: Decision): string =>
  `${machineName(model, host)} **${act}**, because ${reason}.`

export function decisionsAt(model: LessonModel, record: RecordIndex): readonly Decision[] {
  const { decisions } = model.work()
  const first = countWhile(decisions, ({ at }) => at < record)
  let end = first
  while (decisions[end]?.at === record) end++
  return decisions.slice(first, end)
}
