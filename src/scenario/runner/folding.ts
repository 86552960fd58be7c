/** Attaches metrics and checkers to a run as read-only observers. */

import type { Simulation } from '../../simulation/engine/simulation.ts'
import type { CheckNotes } from '../../simulation/trace/check-notes.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import {
  type Checker,
  type FoldContext,
  type Metric,
  on,
  type Verdict,
} from '../../simulation/trace/fold.ts'
import { Kind } from '../../simulation/trace/kinds.ts'
import { type EntityId, NONE } from '../../simulation/trace/record.ts'
import type { ParameterValue } from '../../simulation/trace/run-inputs.ts'
import type { LimitReached, RunSetup, RunSummary } from '../../simulation/trace/setup.ts'
import { startCheck } from './held-frames.ts'

type Violation = RunSummary['violations'][number]

/** Messages kept per checker; further violations are only counted. */
const SENTENCES_MAX = 20

export interface Watching {
  readonly violations: Violation[]
  readonly limits: LimitReached[]
  readonly violationCount: () => number
  readonly exercised: string[]
  readonly notes: ReadonlyMap<string, CheckNotes>
  /** Returns a function that takes back what `end` reported; false if that was a violation or a limit. */
  readonly save: () => () => boolean
  readonly end: (reason: number) => Record<string, number | string | null>
}

export function contextOf(
  sim: Simulation,
  setup: RunSetup,
  parameters: Readonly<Record<string, ParameterValue>>,
  warmUpNs: number,
): FoldContext {
  return {
    setup,
    parameters,
    warmUpNs,
    typeOf: (entity) => sim.entities.typeOf(entity),
    parentOf: (entity) => sim.entities.parentOf(entity),
    localName: (entity) => sim.entities.localName(entity),
    nameOf: (entity) => sim.entities.nameOf(entity),
    stringId: (value) => sim.string(value),
    stringOf: (id) => sim.stringOf(id),
    on,
    observe: (kinds, fold) => sim.observe(kinds, fold),
  }
}

const isMetNow = ({ turns }: CheckNotes): boolean => turns.length % 2 === 1

/** The calls of a verdict that only add to the check's notes. */
function noteTakers(
  sim: Simulation,
  own: CheckNotes,
): Pick<Verdict, 'notJudged' | 'leavesOut' | 'met'> {
  return {
    leavesOut: (leftOut) => {
      own.leftOut = leftOut
    },
    notJudged: (reason) => {
      own.notJudged = reason
    },
    met: (isMet) => {
      if (sim.records > 0 && isMet !== isMetNow(own)) own.turns.push(sim.records - 1)
    },
  }
}

/** Reports a check's failed assumptions: each sentence once, and only a few for each limit. */
function limitReporter(
  sim: Simulation,
  limits: LimitReached[],
  check: string,
  entity: () => EntityId,
): Verdict['assumptionFailed'] {
  return ({ limit, says, because = NONE }) => {
    const earlier = limits.filter((each) => each.check === check && each.limit === limit)
    if (earlier.length >= SENTENCES_MAX || earlier.some((each) => each.says === says)) return
    limits.push({ check, limit, time: sim.now, says })
    sim.report(Kind.limit, entity(), sim.string(says), because, sim.string(limit))
  }
}

function startMetrics(
  context: FoldContext,
  metrics: readonly Metric[],
): { readonly name: string; readonly read: ReturnType<Metric['start']> }[] {
  return metrics
    .filter(({ appliesTo }) => appliesTo?.(context.setup) ?? true)
    .map((metric) => ({ name: metric.name, read: metric.start(context) }))
}

export function watch(
  sim: Simulation,
  context: FoldContext,
  metrics: readonly Metric[],
  checkers: readonly Checker[],
  checkEntities: CheckEntities,
): Watching {
  const violations: Violation[] = []
  const exercisedIds: string[] = []
  const limits: LimitReached[] = []
  const notes = new Map<string, CheckNotes>()
  let count = 0
  const undos: (() => void)[] = []
  const ends = checkers.map((checker) => {
    const entity = checkEntities.get(checker.id) ?? (() => NONE)
    let exercised = false
    let reported = 0
    const own: CheckNotes = { turns: [], since: new Map() }
    notes.set(checker.id, own)
    return startCheck(checker, context, {
      exercised: () => {
        if (exercised) return
        exercised = true
        exercisedIds.push(checker.id)
        undos.push(() => {
          exercised = false
          own.exercisedBy = undefined
        })
        if (checker.added) own.exercisedBy = sim.records - 1
        else sim.report(Kind.exercised, entity(), 0, NONE)
      },
      assumptionFailed: limitReporter(sim, limits, checker.id, entity),
      ...noteTakers(sim, own),
      returned: (bareResult) => {
        if (reported === 0) own.bareResult = bareResult
      },
      broken: (sentence, because = NONE, earlier = NONE) => {
        count++
        if (reported++ >= SENTENCES_MAX) return
        violations.push({ check: checker.id, time: sim.now, says: sentence })
        if (earlier !== NONE) own.since.set(sim.records, earlier)
        sim.report(Kind.violation, entity(), sim.string(sentence), because)
      },
    })
  })
  const readers = startMetrics(context, metrics)
  return {
    violations,
    limits,
    violationCount: () => count,
    exercised: exercisedIds,
    notes,
    save: () => {
      const { length } = exercisedIds
      const findings = count + limits.length
      const reasons = [...notes.values()].map((own) => [own, own.notJudged] as const)
      return () => {
        exercisedIds.length = length
        for (const [own, reason] of reasons) own.notJudged = reason
        for (const undo of undos.splice(length)) undo()
        return count + limits.length === findings
      }
    },
    end: (reason) => {
      for (const end of ends) end?.(sim.now, reason)
      return Object.fromEntries(readers.map(({ name, read }) => [name, read(sim.now)]))
    },
  }
}

export type CheckEntities = ReadonlyMap<string, () => EntityId>

/** An added check gets its entity only with its first finding, because stored files may name later entities by number. */
export function checkEntities(
  sim: Simulation,
  run: EntityId,
  checkers: readonly Checker[],
): CheckEntities {
  return new Map(
    checkers.map(({ id, added }) => {
      let entity = added ? null : sim.entity(EntityType.check, run, id)
      return [id, () => (entity ??= sim.lateWatcher(EntityType.check, run, id))]
    }),
  )
}
