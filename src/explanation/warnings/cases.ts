/** The rounds that hold no fault, and the names in the domains of cases that match nothing in any round's run. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { machineName } from '../../analysis/lesson/work.ts'
import { rangeStart } from '../../analysis/story/story-steps.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { quoteValue } from '../../scenario/document/refusal.ts'
import type {
  CaseRound,
  Domain,
  LaneEventName,
} from '../../scenario/document/schema/case-schema.ts'
import type { Warning } from '../../simulation/trace/setup.ts'
import { hasLabel } from '../cases.ts'
import { mappedEventsOf, stretchOf } from '../fault-points.ts'
import { describeUnmatched, matchesAny } from './unmatched.ts'

const LACKS: Readonly<Record<LaneEventName['event'], string>> = {
  sends: 'No machine sends a message',
  receives: 'No machine receives a message',
  begins: 'No mark or bar is labelled',
  ends: 'No bar is labelled',
  writes: 'No machine writes to a disk',
}

export function roundWarnings(model: LessonModel, round: CaseRound, index: number): Warning[] {
  const place = `whatIf: rounds[${index}]`
  const missing = (['from', 'to'] as const)
    .filter((key) => round[key] && !rangeStart(model.trace, round[key]))
    .map((key) => ({ place: `${place}.${key}`, says: 'This event does not occur.' }))
  const { fromNs, toNs } = stretchOf(model, round)
  if (missing.length > 0 || fromNs < toNs) return missing
  const problem = fromNs > toNs ? 'ends before it begins' : 'ends where it begins'
  return [{ place, says: `The round ${problem}, so no case applies in it.` }]
}

function domainWarnings(models: readonly LessonModel[], domain: Domain, place: string): Warning[] {
  const machines = models.flatMap((model) =>
    model.setup.hosts.map(({ entity }) => machineName(model, entity)),
  )
  const named = 'lose' in domain ? [...(domain.from ?? []), ...(domain.to ?? [])] : domain.machines
  const lost = 'lose' in domain ? domain.lose : []
  const events = [
    ...lost.map((label): LaneEventName => ({ event: 'sends', label })),
    ...[domain.after, domain.before].flatMap((each) => each ?? []),
  ]
  const ofEvents = events.flatMap(({ event, label }) => {
    const labelsIn = (model: LessonModel): string[] => [
      ...new Set(mappedEventsOf(model).flatMap((each) => (each.event === event ? each.label : []))),
    ]
    return models.some((model) => labelsIn(model).some((each) => hasLabel(model, [label], each)))
      ? []
      : describeUnmatched(place, LACKS[event], label, models.flatMap(labelsIn))
  })
  return [
    ...named
      .filter((name) => !matchesAny(name, machines))
      .map((name) => describeUnmatched(place, 'There is no machine', name, machines)),
    ...ofEvents,
  ]
}

/** `models` are the runs of all rounds. */
export const caseWarnings = (
  { whatIf }: ScenarioDocument,
  models: readonly LessonModel[],
): Warning[] =>
  (whatIf?.cases ?? []).flatMap(({ id, domains }, i) =>
    domains.flatMap((domain, j) =>
      domainWarnings(models, domain, `whatIf: cases[${i}] ${quoteValue(id)}: domains[${j}]`),
    ),
  )
