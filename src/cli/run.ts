/** `sim run`: one run as a JSON object, and its exports. */

import { resolve } from 'node:path'
import { derivedMetrics } from '../many-runs/search/derive.ts'
import { errorSentence } from '../many-runs/search/results/check.ts'
import type { ScenarioDocument } from '../scenario/document/document.ts'
import { LIMITS } from '../scenario/document/limits.ts'
import { valuesOf } from '../scenario/document/parameters.ts'
import { scriptWarnings } from '../scenario/document/script/script-warnings.ts'
import { mainSteps } from '../scenario/document/story/pictures.ts'
import { gatewayWarnings } from '../scenario/document/validate/gateway-warnings.ts'
import { sliderWarnings } from '../scenario/document/validate/slider-warnings.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { watchSteps } from '../scenario/runner/missing-steps.ts'
import { watchNotes } from '../scenario/runner/notes.ts'
import { requireWithinLimit } from '../scenario/runner/record-limit.ts'
import { runScenario } from '../scenario/runner/run.ts'
import { watchTerminals } from '../scenario/runner/terminals.ts'
import { formatIntervention, formatTime } from '../sharing/links/interventions.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import type { RunInputs } from '../simulation/trace/run-inputs.ts'
import { NOT_EVALUABLE } from '../simulation/trace/script.ts'
import type { RunSetup, RunSummary, Warning } from '../simulation/trace/setup.ts'
import { Trace } from '../simulation/trace/trace.ts'
import type { makefileReport } from '../systems/make/intake/notes.ts'
import { parseArguments } from './arguments.ts'
import { challengeReport } from './challenge.ts'
import type { Printed } from './lab.ts'
import { SELECTION_OPTIONS, type Selection, select } from './selection.ts'
import { RUN_USAGE } from './usage.ts'

const OPTIONS = {
  ...SELECTION_OPTIONS,
  challenge: { type: 'string' },
  derived: { type: 'boolean' },
  explain: { type: 'boolean' },
  pcap: { type: 'string' },
  dissector: { type: 'string' },
  trace: { type: 'string' },
} as const

export async function run(argv: readonly string[]): Promise<Printed> {
  const parsed = parseArguments(argv, OPTIONS, RUN_USAGE)
  const { derived = false, explain, pcap, dissector, trace: json, file } = parsed.values
  const outputs = [pcap, json].filter((path) => path !== undefined)
  requireDistinct([...outputs, dissector, file])
  const selection = await select(parsed, RUN_USAGE, parsed.values.challenge)
  const { document, inputs, challenge } = selection
  const trace = new Trace()
  const setups: RunSetup[] = []
  let missingSteps: ReturnType<typeof watchSteps> = () => []
  let notes: ReturnType<typeof watchNotes> = () => []
  let terminals: ReturnType<typeof watchTerminals> = () => undefined
  const summary = runScenario(
    document,
    inputs,
    {
      level: 'everything',
      derived: derived,
      ...(explain && { limits: { recordsMax: LIMITS.records } }),
      observer: (context) => {
        missingSteps = watchSteps(context, mainSteps(document, inputs.parameters))
        notes = watchNotes(context)
        terminals = watchTerminals(context)
      },
    },
    {
      setup: (setup) => void setups.push(setup),
      ...((outputs.length > 0 || challenge) && { chunk: (chunk) => trace.append(chunk) }),
    },
  )
  if (explain) requireWithinLimit(summary)
  const invalid = summary.refusedCalls?.find(({ isInvalid }) => isInvalid)
  if (invalid) throw new BadInput(invalid.says)
  const [setup] = setups
  if (setup && (pcap ?? json ?? dissector) !== undefined)
    (await import('./run-exports.ts')).writeExports(parsed.values, trace, setup)
  const makefile = await reportOfMakefile(document)
  const { fingerprint, simulatedNs, events, records, metrics, violations } = summary
  const text = JSON.stringify({
    scenario: document.id,
    revision: document.revision,
    ...inputFields(document, inputs),
    fingerprint,
    simulatedNs,
    events,
    records,
    metrics: {
      ...withSweeps(document, metrics),
      ...(derived ? derivedMetrics(document, inputs) : {}),
    },
    violations,
    limits: summary.limits ?? [],
    notJudged: summary.notJudged ?? [],
    endReason: summary.endReason,
    error: summary.error,
    ...(summary.unanswered ? { unanswered: summary.unanswered } : {}),
    didNotApply: summary.didNotApply.map(withReadableTime),
    missingBeats: missingSteps(summary),
    terminals: terminals(),
    challenge:
      challenge && setup && challengeReport(document, challenge, { inputs, setup, summary, trace }),
    ...(explain && (await explained(selection))),
    ...(await textFields(selection)),
    ...makefile,
    notes: [...(makefile?.notes ?? []), ...notes()],
    warnings: warningsOf(document, inputs, summary, await warningsOfLesson(document, setup)),
  })
  reportOutput(summary)
  return { text: `${text}\n`, status: statusOf(summary) }
}

const inputFields = (document: ScenarioDocument, inputs: RunInputs): object => ({
  seed: inputs.seed,
  parameters: valuesOf(document, inputs.parameters),
  interventions: inputs.interventions.map(formatIntervention),
})

/** The compared run also gets the faults and lines of `--at` and `--type`. */
async function textFields({ document, inputs, text }: Selection): Promise<object> {
  if (!text) return {}
  const { main, compared } = text.resolved
  const own = await text.file.report(main, inputs)
  if (!compared) return own
  const added = inputs.interventions.slice(main.inputs.interventions.length)
  const other = { ...compared.inputs, interventions: [...compared.inputs.interventions, ...added] }
  const { fingerprint, metrics, violations } = runScenario(document, other, {
    level: 'nothing',
    checks: true,
    derived: false,
  })
  const lines = await text.file.report(compared, other)
  return {
    ...own,
    compared: { ...inputFields(document, other), fingerprint, metrics, violations, ...lines },
  }
}

const withReadableTime = (intervention: string): string =>
  intervention.replace(/^(\d+)ns/, (_, ns) => formatTime(Number(ns)))

/** Only a user's own document has a makefile to report on. */
const reportOfMakefile = async (
  document: ScenarioDocument,
): Promise<ReturnType<typeof makefileReport>> =>
  document === libraryDocument(document.id)
    ? null
    : (await import('../systems/make/intake/notes.ts')).makefileReport(document)

/** The library's own scenarios are tested to have none, which spares their runs the time. */
async function warningsOfLesson(
  document: ScenarioDocument,
  setup: RunSetup | undefined,
): Promise<Warning[]> {
  if (document === libraryDocument(document.id)) return []
  const { simulatedWarnings } = await import('./lesson-warnings.ts')
  return simulatedWarnings(document, setup?.stage !== undefined)
}

function warningsOf(
  document: ScenarioDocument,
  { interventions, parameters }: RunInputs,
  { warnings = [], refusedCalls = [], cutShort }: RunSummary,
  ofLesson: readonly Warning[],
): string[] {
  return [
    ...scriptWarnings(document, interventions),
    ...gatewayWarnings(document, parameters),
    ...sliderWarnings(document),
    ...warnings,
    ...ofLesson,
    ...(cutShort ? [{ place: 'call', says: cutShort }] : []),
    ...refusedCalls.map(({ says }) => ({ place: 'call', says })),
  ].map(({ place, says }) => `${place}: ${says}`)
}

function reportOutput({ printed = [], error }: RunSummary): void {
  for (const { time, node, text } of printed)
    process.stderr.write(`${formatTime(time)} ${node}: ${text}\n`)
  if (error) process.stderr.write(`${errorSentence(error)}\n`)
}

function requireDistinct(files: readonly (string | undefined)[]): void {
  const paths = files.flatMap((path) => (path ? resolve(path) : []))
  if (new Set(paths).size < paths.length)
    throw new BadInput('--file, --dissector, --pcap and --trace must name different files.')
}

/** Loaded on demand, because it needs the systems' descriptions. */
async function explained({ document, inputs, text }: Selection): Promise<object> {
  const { explainedFields } = await import('./explain.ts')
  return explainedFields(document, inputs, text?.file.setupEndNs(text.resolved.main))
}

function statusOf({ error, violations, limits }: RunSummary): Printed['status'] {
  if (error) return 2
  return violations.length > 0 || limits?.some(({ limit }) => limit === NOT_EVALUABLE) ? 1 : 0
}

/** Pair and sweep metrics are no result of one run: null here, but with --derived. */
function withSweeps(
  document: ScenarioDocument,
  metrics: Readonly<Record<string, number | string | null>>,
): Record<string, unknown> {
  const rest = document.metrics
    .filter(({ name }) => !(name in metrics))
    .map(({ name }) => [name, null] as const)
  return { ...metrics, ...Object.fromEntries(rest) }
}
