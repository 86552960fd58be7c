/** Runs and explains one experiment, and gathers what the audit judges. */
import { BEGIN } from '../../analysis/cursors.ts'
import { explain } from '../../explanation/explain.ts'
import type { Explanation } from '../../explanation/explanation.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { isByHand } from '../../simulation/trace/calls.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { audit, REQUIREMENTS } from '../audit/audit.ts'
import type { Drawing, Evidence } from '../audit/evidence.ts'
import { screenOf } from '../audit/screen.ts'
import { explainedOnce, explainedRun } from '../experiments/experiments.ts'
import { drawingOf } from './drawing.ts'
import { linkOf, type Plan } from './plans.ts'

export interface Examined extends Evidence {
  readonly link: string
  readonly explanation: Explanation
}

/** Null if the explainer finds nothing to explain. */
export async function examine(document: ScenarioDocument, plan: Plan): Promise<Examined | null> {
  const { baseline, picture, inputs } = plan
  const run = await explainedOnce(document, inputs)
  const explanation = explain({ document, run, baseline, picture, showsCode: false })
  if (!explanation) return null
  const { steps } = explanation
  let drawing: Drawing | undefined
  return {
    document,
    run,
    explanation,
    baseline: isByHand(inputs.parameters) ? null : baseline,
    screen: screenOf(explanation, run),
    drawing: () => (drawing ??= drawingOf(document, run, steps.at(-1))),
    link: linkOf(plan, steps.length, steps.at(-1).picture.to),
  }
}

/** The inputs' entries, as a user adds them to a run without any. */
export async function auditedByHand(
  document: ScenarioDocument,
  inputs: RunInputs,
  requirements = REQUIREMENTS,
): Promise<Examined & { findings: string[] }> {
  const baseline = await explainedRun(document, { ...inputs, interventions: [] })
  const plan = { page: undefined, isNamed: false, baseline, picture: { to: BEGIN }, inputs }
  const examined = await examine(document, plan)
  return {
    ...examined,
    findings: audit(examined, requirements).map(
      ({ requirement, says }) => `${requirement}: ${says}`,
    ),
  }
}

/** The screen as a reader of the sweep's output needs it. */
export function screenText({ screen, link }: Examined): string {
  const { verdict, headline, text, harms, lines, rows } = screen
  return [
    link,
    `[${verdict}] ${headline}`,
    ...text.split(/\n+/).filter(Boolean),
    ...harms.map(({ kind, sentence, when = 'now' }) => `${kind}, ${when}: ${sentence}`),
    ...lines.map(({ number, sentence }) => `${number}. ${sentence}`),
    ...rows.map(({ label, before, after }) => `| ${label} | ${before} | ${after} |`),
  ]
    .map((line) => `  ${line}`)
    .join('\n')
}
