/** The value of the variable or invariant that a question is about. */

import { cached } from '../../base/cached.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { EntityId } from '../../simulation/trace/record.ts'
import { ValueWriter } from '../../simulation/trace/script-display.ts'
import type { RunSetup } from '../../simulation/trace/setup.ts'
import type { Trace } from '../../simulation/trace/trace.ts'
import { invariantsAt } from '../invariants.ts'
import { heldBy } from '../variables.ts'
import { type Metrics, OBSERVED, type Question } from './predictions.ts'
import { type StepPlace, stepCursors } from './story-steps.ts'

interface Run {
  readonly trace: Trace
  readonly setup: RunSetup
}
type Observed = Pick<Question, 'variable' | 'invariant'> & {
  readonly reveal?: { readonly to: StepPlace['at'] }
}

const childrenOfType = (trace: Trace, parent: EntityId, type: EntityType): EntityId[] =>
  trace.childrenOf(parent).filter((child) => trace.typeOf(child) === type)

/** A protocol's variables belong to its machines. */
const processesOf = ({ trace, setup }: Run): EntityId[] =>
  setup.hosts.flatMap(({ entity }) =>
    setup.protocol ? entity : childrenOfType(trace, entity, EntityType.process),
  )

/** A restarted process keeps its name. */
const identityOf = (trace: Trace, entity: EntityId): string =>
  trace.nameOf(entity).replace(/#\d+/g, '')

/** Every variable that the run sets, such as `P1.node/clock`. */
export function variableNames(run: Run): string[] {
  const { trace } = run
  const all = processesOf(run).flatMap((each) => childrenOfType(trace, each, EntityType.variable))
  return [...new Set(all.map((variable) => identityOf(trace, variable)))]
}

/** As the picture shows it. A process that has restarted has lost its earlier values. */
function variableValue(run: Run, name: string, prefix: number): Metrics[string] {
  const { trace, setup } = run
  const process = processesOf(run).findLast(
    (each) =>
      name.startsWith(`${identityOf(trace, each)}/`) && trace.recordsOf(each, 0, prefix).length > 0,
  )
  if (process === undefined) return null
  const variable = childrenOfType(trace, process, EntityType.variable).find(
    (each) => identityOf(trace, each) === name,
  )
  const held = variable !== undefined && heldBy(trace, variable, prefix)
  if (!held) return null
  const writer = new ValueWriter(setup.scripts)
  const shape = writer.shapeOf(trace.nameOf(process), trace.localName(variable))
  const words = writer.recorded(held.words, shape).replace(/[\u2066-\u2069]/g, '')
  return String(Number(words)) === words ? Number(words) : words
}

/** The value where the answer appears: at `reveal.to`, or at the end of the run. */
export function observedValue(run: Run, question: Observed): Metrics[string] {
  const { variable, invariant, reveal } = question
  const [cursor] = reveal ? stepCursors(run.trace, [{ at: reveal.to }]) : []
  const prefix = cursor ? run.trace.prefix(cursor) : run.trace.length
  if (variable !== undefined) return variableValue(run, variable, prefix)
  const status = invariantsAt(run, prefix).find(({ id }) => id === invariant)
  if (!status || status.state === 'assumption failed' || status.state === 'not judged')
    return status?.state ?? null
  return status.state === 'violated' ? 'violated' : 'holds'
}

export const isObserved = ({ variable, invariant }: Observed): boolean =>
  (variable ?? invariant) !== undefined

// The page asks on every change of state.
const knownResults = cached((_: Metrics) => new WeakMap<Observed, Metrics>())

/** What `answerOf` needs of a finished run. */
export function resultsFor(question: Observed, run: Run, metrics: Metrics): Metrics {
  if (!isObserved(question)) return metrics
  const ofRun = knownResults(metrics)
  const results = ofRun.get(question) ?? { ...metrics, [OBSERVED]: observedValue(run, question) }
  ofRun.set(question, results)
  return results
}
