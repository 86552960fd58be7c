/** Tries the faults that a lesson's cases must cover, and says what is wrong with each. */

import { decisionSentence } from '../../analysis/lesson/work.ts'
import { withoutMarks } from '../../analysis/wording/marks.ts'
import { groupBy } from '../../base/group-by.ts'
import { type Candidate, candidatesOf, isInRound } from '../../explanation/cases.ts'
import { contextOf } from '../../explanation/context.ts'
import { explain } from '../../explanation/explain.ts'
import type { ExplainedRun, Explanation, ExplanationStep } from '../../explanation/explanation.ts'
import type { FaultPoint } from '../../explanation/fault-points.ts'
import { operationsOf } from '../../explanation/operations.ts'
import { type FaultMap, faultMapOf, runWith } from '../../many-runs/what-if/fault-map.ts'
import { RUNS_MAX } from '../../many-runs/what-if/results/windows.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { FAULT_KINDS } from '../../scenario/document/fault-kinds.ts'
import type {
  CaseCondition,
  CaseRound,
  WrittenCase,
} from '../../scenario/document/schema/case-schema.ts'
import { inputsOfRound } from '../../scenario/document/story/case-rounds.ts'
import { formatIntervention } from '../../sharing/links/interventions.ts'
import { identityMatcher } from '../../simulation/trace/matching.ts'
import { NONE } from '../../simulation/trace/record.ts'
import { highlightProblem } from '../../ui/views/timeline/unmatched-highlights.ts'

/** One fault of a round. */
export interface Member {
  readonly round: CaseRound
  readonly map: FaultMap
  readonly point: FaultPoint
}

export interface TriedMember extends Member {
  readonly run: ExplainedRun
  readonly candidates: readonly Candidate[]
  /** The cases that apply. There should be one. */
  readonly cases: readonly WrittenCase[]
  readonly explanation: Explanation
}

/** All four kinds of fault in the round, by kind, machine and time. */
export async function membersOf(document: ScenarioDocument, round: CaseRound): Promise<Member[]> {
  const members: Member[] = []
  for (const kind of FAULT_KINDS) {
    const map = await faultMapOf(document, inputsOfRound(document, round), kind)
    const points = map.points.filter(({ fault }) => isInRound(fault.time, map.round))
    if (kind !== 'lose') points.sort((a, b) => a.host - b.host)
    members.push(...points.map((point) => ({ round, map, point })))
  }
  return members
}

export async function tryMember(member: Member): Promise<TriedMember> {
  const { document, baseline } = member.map
  const run = await runWith(member.map, member.point.fault)
  const experiment = { document, run, baseline, showsCode: false }
  const candidates = candidatesOf(contextOf(experiment))
  const cases = candidates.flatMap(({ written, unmet }) => (unmet[0] ? [] : written))
  return { ...member, run, candidates, cases, explanation: explain(experiment) as Explanation }
}

/** The first and the last member of each kind of fault. */
export const endsOf = (members: readonly TriedMember[]): TriedMember[] =>
  [...groupBy(members, ({ point }) => point.fault.action).values()].flatMap(
    (own) => [...new Set([own[0], own.at(-1)])] as TriedMember[],
  )

export const nameOf = ({ round, point }: Member): string =>
  `${round.run ?? 'default'} ${formatIntervention(point.fault)}`

/** Null if exactly one case describes the fault. */
export function caseProblem({ candidates, cases }: TriedMember): string | null {
  if (cases.length === 1) return null
  if (cases.length > 1) return `It has several cases: ${cases.map(({ id }) => id).join(', ')}.`
  if (candidates.length === 0) return 'It lies in no case’s domain.'
  return candidates
    .map(({ written, unmet }) => `${written.id} fails on ${JSON.stringify(unmet)}.`)
    .join(' ')
}

/** The decisions and fates that a case's conditions name, but that its last screen has not reached. */
function unseenOf({ run, point, cases }: TriedMember, prefix: number): CaseCondition[] {
  const { model } = run
  const decisions = model
    .work()
    .decisions.filter(({ at }) => at < prefix && model.trace.time(at) >= point.fault.time)
    .map((each) => withoutMarks(decisionSentence(model, each)))
  const operations = operationsOf(run).filter(
    ({ start, end }) => (end === NONE ? start : end) < prefix,
  )
  const isSeen = (condition: CaseCondition): boolean => {
    if ('decides' in condition) return decisions.some(identityMatcher(condition.decides))
    if (!('every' in condition || 'some' in condition)) return true
    const isNamed = identityMatcher('every' in condition ? condition.every : condition.some)
    return operations.some(
      ({ machine, label, state, result }) =>
        isNamed(`${machine}: ${label}`) &&
        state === (condition.state ?? state) &&
        identityMatcher(condition.result ?? '*')(result),
    )
  }
  return cases[0]?.when.filter((each) => !isSeen(each)) ?? []
}

/** Null if, at the case's result, what it describes has happened and everything that it highlights is in the picture. */
export function pictureProblem(member: TriedMember): string | null {
  const { run, explanation } = member
  if (!explanation.plain) return null
  const { picture } = explanation.steps.at(-1) as ExplanationStep
  const unseen = unseenOf(member, run.model.trace.prefix(picture.to))
  return unseen.length > 0
    ? `Its last screen comes before ${JSON.stringify(unseen)}.`
    : highlightProblem(run.model, { ...picture, from: picture.to })
}

export function sizeProblem(members: readonly Member[]): string | null {
  if (members.length === 0) return 'The round has no fault.'
  return members.length > RUNS_MAX
    ? `The round has ${members.length} faults, and the limit is ${RUNS_MAX}.`
    : null
}
