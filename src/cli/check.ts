/** `sim check`: searches for a run that violates an invariant. */

import type { Explanation } from '../explanation/explanation.ts'
import { Check } from '../many-runs/search/check.ts'
import {
  budgetOf,
  CHECK_RUNS,
  type CheckResult,
  errorSentence,
  notTriedSentence,
  noWorkSentence,
  tooSlowSentence,
  WORKLOAD,
} from '../many-runs/search/results/check.ts'
import { faultsNotTriedSentence } from '../many-runs/search/results/faults-not-tried.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { RunTooLong } from '../scenario/runner/record-limit.ts'
import { runScenario } from '../scenario/runner/run.ts'
import { formatIntervention } from '../sharing/links/interventions.ts'
import { offerLink } from '../sharing/links/link.ts'
import { USUAL_VIEW } from '../sharing/links/state.ts'
import { documentForStudents } from '../sharing/links/students-challenge.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { ACTS_ON_TRUE_TIME } from '../simulation/protocol/exercise.ts'
import { isCall } from '../simulation/trace/calls.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { parseArguments, wholeNumber } from './arguments.ts'
import { runAndExplain, toPrintedExplanation } from './explain.ts'
import type { Printed } from './lab.ts'
import { parallelCheck } from './parallel-check.ts'
import { Pool, workersOf } from './pool.ts'
import { SELECTION_OPTIONS, select } from './selection.ts'
import { CHECK_USAGE } from './usage.ts'

function refuseInvalidCalls(document: ScenarioDocument, inputs: RunInputs): void {
  const interventions = inputs.interventions.filter(isCall)
  if (interventions.length === 0) return
  const options = { level: 'nothing', derived: false } as const
  const { refusedCalls } = runScenario(document, { ...inputs, interventions }, options)
  const invalid = refusedCalls?.find(({ isInvalid }) => isInvalid)
  if (invalid) throw new BadInput(invalid.says)
}

function warn(
  document: ScenarioDocument,
  result: CheckResult,
  isIdle: boolean,
  faultsNotTried: readonly string[],
): void {
  const say = (sentence: string): void => void process.stderr.write(`${sentence}\n`)
  if (isIdle) say(noWorkSentence(document, result))
  else if (result.isTooSlow) say(tooSlowSentence(budgetOf(document)))
  else if (!result.found) {
    if (faultsNotTried.length > 0) say(faultsNotTriedSentence(faultsNotTried))
    const notTried = notTriedSentence(document, result)
    if (notTried) say(notTried)
    for (const [goal, reached] of Object.entries(result.sometimes))
      if (reached === 0) say(`No run reached the goal ${goal}.`)
  }
  if (result.actsOnTrueTime) say(ACTS_ON_TRUE_TIME)
}

export async function check(argv: readonly string[]): Promise<Printed> {
  const options = {
    ...SELECTION_OPTIONS,
    runs: { type: 'string' },
    workers: { type: 'string' },
  } as const
  const parsed = parseArguments(argv, options, CHECK_USAGE)
  const { runs: given, at, type } = parsed.values
  const runs = given === undefined ? CHECK_RUNS : wholeNumber('--runs', given)
  if (runs === 0) throw new BadInput('--runs must be at least 1.')
  const pool = new Pool(workersOf(parsed.values.workers))
  const { document, inputs } = await select(parsed, CHECK_USAGE)
  const added = at ? inputs.interventions.slice(-at.length) : []
  if (
    type ||
    !added.every(isCall) ||
    (at && (document.protocol === undefined || document.exercise))
  )
    throw new BadInput(
      'Check chooses the faults itself, so it takes no --at or --type, except for calls of a Python protocol that is no exercise.',
    )
  const search = new Check(document, inputs)
  refuseInvalidCalls(document, inputs)
  if (search.trials.tried.length === 0)
    process.stderr.write('This scenario tolerates no faults, so only the seed varies.\n')
  const result = await parallelCheck(pool, document, inputs, runs).finally(() => pool.close())
  const { found, runs: made, sometimes, linesNeverRun = [], isTooSlow } = result
  const isIdle = !found && !isTooSlow && result.hasWorked === false
  const { tried, faultsNotTried } = search.trials
  warn(document, result, isIdle, faultsNotTried)
  const explanation = found ? await explainFound(document, found.inputs) : null
  const failure = found?.violation ?? found?.error
  // A history can be refuted long before an invariant looks at it.
  const last = document.protocol === undefined ? undefined : explanation?.steps.at(-1)?.picture.to
  const offer =
    found &&
    offerLink({
      inputs: found.inputs,
      cursor: last ?? { time: failure?.time ?? 0, ordinal: -1 },
      selection: null,
      view: { ...USUAL_VIEW, ...(document.protocol !== undefined && { code: true }) },
      ...(libraryDocument(document.id) !== document && { document: documentForStudents(document) }),
    })
  if (found?.error) process.stderr.write(`${errorSentence(found.error)}\n`)
  if (offer?.problem)
    process.stderr.write(`${offer.problem} To repeat it, give its faults and seed to sim run.\n`)
  const hasOtherWorkload = ({ parameters }: RunInputs): boolean =>
    parameters.byHand !== inputs.parameters.byHand ||
    Boolean(document.exercise?.longOutageMs && parameters[WORKLOAD])
  const text = JSON.stringify({
    found: Boolean(found?.violation),
    runs: made,
    violation: found?.violation ?? null,
    faults: found?.inputs.interventions.map(formatIntervention) ?? [],
    seed: found?.inputs.seed ?? null,
    parameters: found && hasOtherWorkload(found.inputs) ? found.inputs.parameters : undefined,
    link: offer?.link ?? null,
    explanation: toPrintedExplanation(explanation),
    tried,
    faultsNotTried,
    sometimes,
    linesNeverRun,
    operationsNotTried: result.operationsNotTried ?? [],
    tooSlow: isTooSlow || undefined,
    noWork: isIdle || undefined,
    error: found?.error ?? undefined,
  })
  return { text: `${text}\n`, status: found?.error || isTooSlow || isIdle ? 2 : found ? 1 : 0 }
}

/** What the search has found is printed even if its run is too long to explain. */
function explainFound(document: ScenarioDocument, inputs: RunInputs): Promise<Explanation | null> {
  return runAndExplain(document, inputs, true).catch((error: unknown) => {
    if (!(error instanceof RunTooLong)) throw error
    process.stderr.write(`${error.message}\n`)
    return null
  })
}
