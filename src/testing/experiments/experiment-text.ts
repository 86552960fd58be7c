/** What an experiment tells, as plain text for tests of its content. */

import { expect, test } from 'vitest'
import { decisionSentence } from '../../analysis/lesson/work.ts'
import { explain } from '../../explanation/explain.ts'
import type { Explanation } from '../../explanation/explanation.ts'
import { operationsOf } from '../../explanation/operations.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { explainedRun } from './experiments.ts'

interface Told {
  readonly title: string
  /** The headline, or the sentence under it if that happens without the change too. */
  readonly fate: string
  readonly text: string
  readonly verdict: Explanation['verdict']
  /** The sentences of the list, the reasons that only the command line prints, and the text under the headline. */
  readonly causes: string
  /** Each is `label: before → after`. */
  readonly rows: readonly string[]
  /** The other harms that the screen names, each as `when: sentence`. */
  readonly harms: readonly string[]
  /** Each is `machine label: state, result`. */
  readonly operations: readonly string[]
  /** One line for each decision of the run, whether or not the screen shows it. */
  readonly decisions: () => string
  /** The decisions that the screen quotes, each as `machine: rule`. */
  readonly rules: () => string[]
  readonly atMs: number
}

/** The change is a list of faults such as `80ms:crash:C`, or new values. `before` has the inputs of the baseline. */
export async function readExperiment(
  document: ScenarioDocument,
  change: string[] | RunInputs['parameters'],
  before: Partial<RunInputs> = {},
): Promise<Told> {
  const baseline = await explainedRun(document, before)
  const { inputs } = baseline
  const [faults, values] = Array.isArray(change) ? [change.map(parseFault), {}] : [[], change]
  const run = await explainedRun(document, {
    ...inputs,
    parameters: { ...inputs.parameters, ...values },
    interventions: [...inputs.interventions, ...faults].sort((a, b) => a.time - b.time),
  })
  const explanation = explain({ document, run, baseline })
  const result = explanation?.steps.at(-1)
  if (!explanation || !result) throw new Error('The experiment has no explanation.')
  const causes = [
    ...result.causes.flatMap((each) => [
      each,
      ...(each.repeats ?? []).filter(({ sentence }) => sentence !== each.sentence),
    ]),
    { sentence: result.ground ?? '' },
    { sentence: result.timing ?? '' },
    { sentence: result.text },
  ]
    .flatMap(({ sentence }) => sentence.replaceAll('**', '') || [])
    .join('\n')
  return {
    title: result.title,
    fate:
      /^(.*)\. This (also happens without|also goes wrong without|comes before) your change/.exec(
        result.text,
      )?.[1] ?? result.title,
    text: result.ground ?? result.timing ?? result.text,
    verdict: explanation.verdict,
    causes,
    rows: explanation.comparison.map(
      ({ label, before, after }) => `${label}: ${before} → ${after}`,
    ),
    harms: explanation.harms.map(({ when = 'now', sentence }) => `${when}: ${sentence}`),
    operations: operationsOf(run).map(
      ({ machine, label, state, result }) => `${machine} ${label}: ${state}, ${result}`,
    ),
    decisions: () =>
      run.model
        .work()
        .decisions.map((each) => decisionSentence(run.model, each).replaceAll('**', ''))
        .join('\n'),
    rules: () =>
      run.model
        .work()
        .decisions.filter(({ act, reason }) => causes.includes(`${act}, because ${reason}`))
        .map(({ host, rule }) => `${run.model.trace.nameOf(host)}: ${rule}`),
    atMs: result.picture.to.time / 1e6,
  }
}

/** The faults in a text such as `5ms:crash:A 9ms:reboot:A`, for the inputs of a baseline. */
export const faultsIn = (text: string): RunInputs['interventions'] =>
  text.split(' ').map((each) => parseFault(each))

/** A reason that the run must state, although the baseline states it too. */
export const statedReason = (pattern: RegExp) => ({ stated: pattern })

/** A decision that the screen must quote, in whatever words. */
export const decides = (machine: string, rule: string) => ({ rule: `${machine}: ${rule}` })

/** The fate that is told of a change that leaves every result as it was. */
export const stays = (headline: RegExp) => ({ stays: headline })

/** A pattern for the fate is matched with the headline, and a text with an operation's line. */
type Row = readonly [
  change: Parameters<typeof readExperiment>[1],
  given: RunInputs['parameters'],
  fate: RegExp | string | ReturnType<typeof stays>,
  ...reasons: (RegExp | ReturnType<typeof statedReason | typeof decides>)[],
]

/** Tests a table of a lesson's experiments. `common` holds the values of all rows, and `changes` alters the document. */
export function testReasons(
  id: string,
  rows: readonly Row[],
  common: RunInputs['parameters'] = {},
  changes: Partial<ScenarioDocument> = {},
): void {
  // The rows are about the reasons that the system states, which an author's effect or case would cover.
  const { whatIf: _cases, ...lesson } = libraryDocument(id) as ScenarioDocument
  const document = { ...lesson, effects: [], ...changes } as ScenarioDocument
  test.each(rows)(`${id} explains %j, given %j`, async (change, given, fate, ...reasons) => {
    const result = await readExperiment(document, change, { parameters: { ...common, ...given } })
    if (typeof fate === 'string')
      expect(result.operations).toContainEqual(expect.stringContaining(fate))
    else if ('stays' in fate) {
      expect(['no effect', 'tolerated']).toContain(result.verdict)
      expect(result.fate).toMatch(fate.stays)
    } else expect(result.title).toMatch(fate)
    for (const reason of reasons)
      if ('stated' in reason) expect(result.decisions()).toMatch(reason.stated)
      else if ('rule' in reason) expect(result.rules()).toContain(reason.rule)
      else expect(result.causes).toMatch(reason)
  })
}
