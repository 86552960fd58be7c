/** Chooses the outcome that a lesson's author wrote for a run, if one is true of it. */

import { isTrue } from '../analysis/story/facts.ts'
import { type Figures, fillKnownSentences } from '../analysis/story/placeholders.ts'
import type { Outcome } from '../scenario/document/authoring/shorthand.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { sceneOfRun } from '../scenario/document/story/scenes.ts'
import { findRecord } from '../simulation/trace/matching.ts'
import { NONE, type RecordIndex } from '../simulation/trace/record.ts'
import type { Context } from './context.ts'
import type { Experiment, ExplainedRun } from './explanation.ts'
import { failureOf, newFailures } from './failures.ts'

type Fact = Outcome['when'][number]

/** Facts about these records describe the change, and not its result. */
const OF_FAULTS = ['intervention', 'crash', 'reboot', 'lost', 'isolated', 'cableCut']

const isAboutChange = (fact: Fact): boolean =>
  'switch' in fact || ('occurs' in fact && OF_FAULTS.includes(fact.occurs.kind))

const factsOf = ({ when, witness }: Outcome): Fact[] =>
  witness ? [...when, { occurs: witness }] : [...when]

function holdIn(document: ScenarioDocument, run: ExplainedRun, facts: readonly Fact[]): boolean {
  const finished = {
    trace: run.model.trace,
    metrics: run.summary.metrics,
    parameters: valuesOf(document, run.inputs.parameters),
  }
  return facts.every((fact) => isTrue(fact, finished))
}

/** If a run has a failure that its baseline lacks, an outcome must tell the two apart, or it would report success. */
function outcomeOf(
  document: ScenarioDocument,
  run: ExplainedRun,
  baseline: ExplainedRun | null | undefined,
  hasNewFailure: boolean,
): Outcome | undefined {
  const isSameFaults = baseline?.inputs.interventions.length === run.inputs.interventions.length
  const reportsSuccess = (outcome: Outcome): boolean => {
    const facts = factsOf(outcome).filter((fact) => isSameFaults || !isAboutChange(fact))
    if (!baseline || holdIn(document, baseline, facts)) return baseline ? true : facts.length === 0
    // Where the baseline fails in its own way, differing from it does not mean failing.
    const isAlarm = (fact: Fact): boolean =>
      'switch' in fact
        ? !holdIn(document, baseline, [fact])
        : ('is' in fact && (fact.is !== '=' || typeof fact.value === 'string')) ||
          ('occurs' in fact && ['violation', 'limit'].includes(fact.occurs.kind))
    return !!baseline.interventions?.length && !outcome.witness && !facts.some(isAlarm)
  }
  const own = sceneOfRun(document, run.inputs)?.outcome
  return [own ?? [], document.outcomes ?? []]
    .flat()
    .find(
      (outcome) =>
        holdIn(document, run, factsOf(outcome)) && !(hasNewFailure && reportsSuccess(outcome)),
    )
}

/**
 * Whether an outcome says something about a fault. One that is true of the baseline too does so if it quotes a
 * result that has changed, or if the fault has visibly `disturbed` a run that had none.
 */
function describesChange(
  { document, run, baseline }: Experiment,
  outcome: Outcome,
  disturbed: boolean,
): boolean {
  if (!baseline || !holdIn(document, baseline, factsOf(outcome))) return true
  const isOfVariant = outcome.when.some(
    (fact) => 'switch' in fact && fact.switch in baseline.inputs.parameters,
  )
  const isFault = run.inputs.interventions.length > baseline.inputs.interventions.length
  if (isOfVariant && isFault) return false
  if (textOf(document, outcome, run) !== textOf(document, outcome, baseline)) return true
  const isUsual = (baseline.interventions ?? []).every(({ action }) => action === 'delay')
  return disturbed && isUsual && !isOfVariant && outcome.when.length > 0
}

export const figuresOf = (document: ScenarioDocument, run: ExplainedRun): Figures => ({
  metrics: run.summary.metrics,
  named: document.metrics,
  switches: document.switches,
  turned: run.inputs.parameters,
  rules: run.model.setup.rules,
})

export const textOf = (document: ScenarioDocument, { text }: Outcome, run: ExplainedRun): string =>
  text.replace(/.+/g, (paragraph) => fillKnownSentences(paragraph, figuresOf(document, run)))

export interface Authored {
  readonly outcome: Outcome
  /** The author's witness, or NONE if there is none that follows the fault and precedes a violation. */
  readonly witness: RecordIndex
  /** The headline is not true before this record. */
  readonly earliest: RecordIndex
}

const witnessTime = ({ witness }: Outcome, { model: { trace } }: ExplainedRun): number =>
  witness ? trace.time(findRecord(trace, witness)) : 0

export function authoredResult(context: Context, isDisturbed: boolean): Authored | undefined {
  const { document, run, baseline, faults } = context
  const { trace } = run.model
  const failures = newFailures(context)
  const outcome = outcomeOf(document, run, baseline, failures.length > 0)
  if (!outcome) return undefined
  const fault = faults.find(({ isChange }) => isChange)
  const found = outcome.witness ? findRecord(trace, outcome.witness) : NONE
  const isEarly = fault !== undefined && found < fault.record
  const isDelayed =
    !!baseline && !isEarly && witnessTime(outcome, run) > witnessTime(outcome, baseline)
  const isUsual =
    !isDelayed && !describesChange(context, outcome, !!fault && isDisturbed && !isEarly)
  if (isUsual && failures.length === 0) return undefined
  const failure = failureOf(context, failures)
  const isLate = failure <= found && failures[0]?.state === 'violated'
  const required = outcome.when.flatMap((fact) =>
    'occurs' in fact && !['violation', 'limit', 'runEnd'].includes(fact.occurs.kind)
      ? findRecord(trace, fact.occurs)
      : [],
  )
  return {
    outcome,
    witness: isEarly || isLate ? NONE : Math.max(found, fault?.at ?? 0),
    earliest: failure === NONE ? Math.max(0, ...required) : failure,
  }
}
