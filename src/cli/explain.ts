/** The `explanation` that `sim run --explain` and `sim check` print. */

import { literal, withoutMarks } from '../analysis/wording/marks.ts'
import { count } from '../analysis/wording/numbers.ts'
import { groupBy } from '../base/group-by.ts'
import { NS_PER_MS } from '../base/time-units.ts'
import { askedPairs } from '../explanation/context.ts'
import { explain } from '../explanation/explain.ts'
import type {
  Cause,
  ExplainedRun,
  Explanation,
  ExplanationStep,
} from '../explanation/explanation.ts'
import { faultsOf } from '../explanation/faults.ts'
import { operationsOf, type TimedOperation } from '../explanation/operations.ts'
import { recordRun, withOmissions } from '../many-runs/what-if/recorded-run.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { roundOf } from '../scenario/document/story/case-rounds.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'

export interface PrintedExplanation extends Pick<Explanation, 'title' | 'verdict' | 'subject'> {
  /** The id of the written case that is true of the run. */
  readonly case: string | null
  readonly context: readonly string[]
  readonly steps: readonly PrintedStep[]
}

interface PrintedStep {
  readonly kind: ExplanationStep['kind']
  readonly atMs: number
  readonly text: string
  readonly reason?: string
  /** How often the machine applies this rule, if more than once. */
  readonly count?: number
  /** A step's place in a counterexample. */
  readonly number?: number
  /** The earlier steps of a long counterexample, for which this one stands. */
  readonly folded?: readonly PrintedStep[]
}

interface PrintedOperation extends Pick<TimedOperation, 'machine' | 'label' | 'state' | 'result'> {
  readonly startMs: number
  /** Null while it waits. */
  readonly endMs: number | null
}

function printedResult({ title, text, ground = '', timing = '' }: ExplanationStep): string {
  const sentences = [ground, `${literal(title)}.`, timing, ...text.split(/\n\s*\n/)]
  return sentences.map(withoutMarks).filter(Boolean).join(' ')
}

const reasonOf = (cause: Cause | undefined): { reason?: string } =>
  cause?.reason ? { reason: withoutMarks(cause.reason) } : {}

/** A counterexample has a step for each cause, and its last handler may be the result. */
function counterexampleSteps(steps: readonly ExplanationStep[]): PrintedStep[] {
  const all = steps.map((step, i): PrintedStep => {
    const cause = step.causes[i]
    const texts = [
      withoutMarks(cause?.sentence ?? ''),
      step.kind === 'result' ? printedResult(step) : '',
    ]
    return {
      number: i + 1,
      kind: step.kind,
      atMs: step.picture.to.time / NS_PER_MS,
      text: texts.join(' ').trim(),
      ...reasonOf(cause),
    }
  })
  const folded = all.filter((_, i) => steps[i]?.causes[i]?.isFolded)
  const [first] = folded
  if (!first) return all
  const text = `“folded” has ${count(folded.length, 'earlier step')} of the chain.`
  const fold: PrintedStep = { kind: first.kind, atMs: first.atMs, text, folded }
  return all.flatMap((step) => (step === first ? fold : folded.includes(step) ? [] : step))
}

/** A new value, the list, and then the result. The lesson's own faults are printed as the context. */
function printedSteps({ steps }: Explanation): PrintedStep[] {
  const [first, result] = [steps[0], steps.at(-1)] as [ExplanationStep, ExplanationStep]
  if (result.lines) return counterexampleSteps(steps)
  const listed = result.causes
    .filter(({ isGiven }) => !isGiven)
    .map(
      (cause): PrintedStep => ({
        kind: cause.kind,
        atMs: (cause.atNs ?? 0) / NS_PER_MS,
        text: withoutMarks(cause.sentence),
        ...reasonOf(cause),
        ...(cause.repeats?.[0] && { count: cause.repeats.length + 1 }),
      }),
    )
  const value: PrintedStep[] =
    first.kind === 'change' && first.text
      ? [{ kind: 'change', atMs: 0, text: printedResult(first) }]
      : []
  const atMs = Math.max(
    (result.atNs ?? result.picture.to.time) / NS_PER_MS,
    listed.at(-1)?.atMs ?? 0,
  )
  return [...value, ...listed, { kind: 'result', atMs, text: printedResult(result) }]
}

/** The same run without its faults, or else with the default parameters. A run that has cases keeps its own faults. */
function baselineOf(document: ScenarioDocument, inputs: RunInputs): RunInputs | undefined {
  const { interventions, parameters } = inputs
  if (interventions.length === 0)
    return Object.keys(parameters).length > 0 ? { ...inputs, parameters: {} } : undefined
  const withoutOne = interventions.map((_, i) => ({
    ...inputs,
    interventions: interventions.toSpliced(i, 1),
  }))
  return withoutOne.find((each) => roundOf(document, each)) ?? { ...inputs, interventions: [] }
}

export async function runAndExplain(
  document: ScenarioDocument,
  inputs: RunInputs,
  showsCode?: boolean,
): Promise<Explanation | null> {
  return explainRun(document, await recordRun(document, inputs), showsCode)
}

export async function explainRun(
  document: ScenarioDocument,
  run: ExplainedRun,
  showsCode?: boolean,
): Promise<Explanation | null> {
  const before = baselineOf(document, run.inputs)
  const baseline = before ? await recordRun(document, before) : null
  return explain(withOmissions({ document, run, baseline, showsCode }))
}

export function toPrintedExplanation(explanation: Explanation | null): PrintedExplanation | null {
  return (
    explanation && {
      title: explanation.title,
      verdict: explanation.verdict,
      subject: explanation.subject,
      case: explanation.case?.id ?? null,
      context: (explanation.steps.at(-1)?.causes ?? []).flatMap(({ isGiven, sentence }) =>
        isGiven ? withoutMarks(sentence) : [],
      ),
      steps: printedSteps(explanation),
    }
  )
}

function printedOperation(operation: TimedOperation): PrintedOperation {
  const { machine, label, startNs, endNs, state, result, hasReturned } = operation
  const startMs = startNs / NS_PER_MS
  if (hasReturned) return { machine, label, startMs, endMs: startMs, state: 'done', result: '' }
  const endMs = state === 'waiting' ? null : endNs / NS_PER_MS
  return { machine, label, startMs, endMs, state, result }
}

/** A call that was queued may start after the next is asked for. Each machine's calls are put back in their order. */
function inOrderOfCalls(run: ExplainedRun): TimedOperation[] {
  const operations = operationsOf(run)
  const asked = [...askedPairs(run, faultsOf(run, null)).values()].flatMap(
    ({ after }) => after ?? [],
  )
  for (const calls of groupBy(asked, ({ host }) => host).values()) {
    const places = calls.map(({ index }) => index).sort((a, b) => a - b)
    for (const [i, place] of places.entries()) operations[place] = calls[i] as TimedOperation
  }
  return operations
}

/** The fields that `--explain` adds. Transactions are numbered from the end of a text's setup, as in its figure. */
export async function explainedFields(
  document: ScenarioDocument,
  inputs: RunInputs,
  setupEndNs = 0,
): Promise<{ explanation: PrintedExplanation | null; operations: PrintedOperation[] }> {
  const run = await recordRun(document, inputs, undefined, undefined, { setupEndNs })
  const explanation = toPrintedExplanation(await explainRun(document, run))
  const operations = inOrderOfCalls(run)
  const subject = operations.findIndex(({ index }) => index === explanation?.subject)
  return {
    explanation: explanation && { ...explanation, subject: subject < 0 ? null : subject },
    operations: operations.map(printedOperation),
  }
}

export const explanationOf = async (
  document: ScenarioDocument,
  inputs: RunInputs,
): Promise<PrintedExplanation | null> => toPrintedExplanation(await runAndExplain(document, inputs))
