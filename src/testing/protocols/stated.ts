/** What a protocol states about one run, whatever an explanation selects from it. */
import { expect, test } from 'vitest'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import type { RunInputs } from '../../simulation/trace/run-inputs.ts'
import { trial } from '../runs/trial.ts'

/** The faults are one text, such as `5ms:crash:A 9ms:call:B:put 5`. */
type Case = [faults: string, inputs: Partial<RunInputs>, fate: RegExp, reason?: RegExp]

/** Each case names the sentence of an operation, and one of the run's reasons. */
export function testStated(id: string, cases: readonly Case[]): void {
  test.each(cases)(`${id} after “%s” with %j`, (faults, inputs, fate, reason = /^/) => {
    const entries = faults.split(/\s+(?=[\d.]+[nmu]?s:)/).filter(Boolean)
    const interventions = entries.map((each) => parseFault(each)).sort((a, b) => a.time - b.time)
    const { summary, trace } = trial(libraryDocument(id), { ...inputs, interventions })
    expect([summary.error, summary.warnings]).toEqual([undefined, undefined])
    const { operations = [], decisions = [] } = trace.notes?.work ?? {}
    expect(operations.map(({ sentence }) => sentence).join('\n')).toMatch(fate)
    expect(
      decisions
        .map(({ host, act, reason }) => `${trace.nameOf(host)} ${act}, because ${reason}`)
        .join('\n'),
    ).toMatch(reason)
  })
}
