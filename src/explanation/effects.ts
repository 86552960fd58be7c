/** Chooses the sentence that a lesson's author wrote on why a new value moves the result, if it is true of the two runs. */
import { isNotable } from '../analysis/metrics-view.ts'
import { isTrue } from '../analysis/story/facts.ts'
import { fillKnownSentences } from '../analysis/story/placeholders.ts'
import type {
  Comparison,
  Effect,
  Fact,
  Movement,
  ScenarioDocument,
} from '../scenario/document/document.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { interventionName, type RunInputs } from '../simulation/trace/run-inputs.ts'
import type { RunSummary } from '../simulation/trace/setup.ts'
import type { Trace } from '../simulation/trace/trace.ts'
import type { Context } from './context.ts'
import type { ExplainedRun } from './explanation.ts'
import { figuresOf } from './outcomes.ts'
import type { Account } from './result.ts'
import { paragraphs } from './sentences.ts'

export interface ComparedRun {
  readonly inputs: RunInputs
  readonly summary: RunSummary
  readonly trace: Trace
}

interface Change {
  readonly document: ScenarioDocument
  readonly before: ComparedRun
  readonly after: ComparedRun
  /** 1 if the parameter goes up, -1 if it goes down, and NaN if its values have no order. */
  readonly sign: number
}

type MetricValue = RunSummary['metrics'][string] | undefined

/** A number moves only by as much as the figures under the headline would show. */
function hasMoved(
  movement: Movement,
  before: MetricValue,
  after: MetricValue,
  sign: number,
): boolean {
  const areNumbers = typeof before === 'number' && typeof after === 'number'
  const differs = areNumbers ? isNotable(before, after) : before !== after
  if (movement === 'differs') return differs
  if (movement === 'stays') return !differs && (after ?? null) !== null
  const wanted = { rises: 1, falls: -1, follows: sign, opposes: -sign }[movement]
  return areNumbers && differs && Math.sign(after - before) === wanted
}

const violates = ({ summary }: ComparedRun, id: string): boolean =>
  summary.violations.some(({ check }) => check === id)

const fails = (run: ComparedRun, id: string): boolean =>
  violates(run, id) || (run.summary.limits ?? []).some(({ check }) => check === id)

function holds(comparison: Comparison, { document, before, after, sign }: Change): boolean {
  const isTrueOf = ({ trace, summary, inputs }: ComparedRun, fact: Fact): boolean =>
    isTrue(fact, {
      trace,
      metrics: summary.metrics,
      parameters: valuesOf(document, inputs.parameters),
    })
  if ('before' in comparison) return isTrueOf(before, comparison.before)
  if ('movement' in comparison) {
    const [was, is] = [before, after].map(({ summary }) => summary.metrics[comparison.metric])
    return hasMoved(comparison.movement, was, is, sign)
  }
  if (!('check' in comparison)) return isTrueOf(after, comparison)
  const [failing, passing] = comparison.fails ? [after, before] : [before, after]
  return fails(failing, comparison.check) && !fails(passing, comparison.check)
}

/** The author has seen the faults of the lesson's own runs, and none of the user's. */
function haveOwnFaults({ runs = [] }: ScenarioDocument, both: readonly ComparedRun[]): boolean {
  const keyOf = (faults: RunInputs['interventions'] = []): string =>
    faults.map(interventionName).sort().join()
  const [before, after] = both.map(({ inputs }) => keyOf(inputs.interventions))
  return (
    before === after && (after === '' || runs.some((each) => keyOf(each.interventions) === after))
  )
}

/** A new violation is the headline, so a sentence about anything else would pass for its reason. */
function suitsHeadline({ when }: Effect, { before, after }: Change): boolean {
  const broken = after.summary.violations.filter(({ check }) => !violates(before, check))
  const isNamed = ({ check }: { check: string }): boolean =>
    when.some((each) => 'check' in each && each.check === check)
  return broken.length === 0 || broken.some(isNamed)
}

/** The first effect that is true of two runs, if they differ in one parameter and in nothing else. */
export function effectOf(
  document: ScenarioDocument,
  before: ComparedRun,
  after: ComparedRun,
): Effect | undefined {
  const [was, is] = [before, after].map(({ inputs }) => valuesOf(document, inputs.parameters))
  const [key, other] = document.switches.flatMap(({ key }) => (was?.[key] === is?.[key] ? [] : key))
  if (key === undefined || other !== undefined || after.summary.error) return undefined
  if (before.inputs.seed !== after.inputs.seed || !haveOwnFaults(document, [before, after]))
    return undefined
  const sign = Math.sign(Number(is?.[key]) - Number(was?.[key]))
  const change = { document, before, after, sign }
  return document.effects?.find(
    (effect) =>
      effect.switch === key &&
      (!effect.to || effect.to.some((value) => String(value) === String(is?.[key]))) &&
      (!effect.direction || sign === (effect.direction === 'up' ? 1 : -1)) &&
      effect.when.every((each) => holds(each, change)) &&
      suitsHeadline(effect, change),
  )
}

/** The sentence takes the place of the text under the headline. A violation's own text stays, because it has this run's values. */
export function withEffect({ document, run, baseline }: Context, account: Account): Account {
  const compared = (each: ExplainedRun): ComparedRun => ({ ...each, trace: each.model.trace })
  const effect = baseline && effectOf(document, compared(baseline), compared(run))
  const reason = effect && fillKnownSentences(effect.text, figuresOf(document, run))
  if (!reason) return account
  const text = account.verdict === 'violation' ? paragraphs(reason, account.words.text) : reason
  return { ...account, words: { ...account.words, text }, timing: undefined }
}
