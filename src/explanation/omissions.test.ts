// @slow
// An explanation keeps two traces at most, however many faults its run has.
import { afterEach, expect, test, vi } from 'vitest'
import { runAndExplain } from '../cli/explain.ts'
import { parseFault } from '../many-runs/search/mutants.ts'
import { recordRun, withOmissions } from '../many-runs/what-if/recorded-run.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../scenario/document/loading/load.ts'
import { runKey } from '../scenario/document/story/pictures.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { knownNames } from '../scenario/runner/known.ts'
import { Trace } from '../simulation/trace/trace.ts'
import protocol from '../testing/fixtures/kafka-high-watermark.py?raw'
import { testPage } from '../testing/page/page.ts'
import { explanationHere, isExplaining } from '../ui/store/changes/experiment.ts'
import { explain } from './explain.ts'
import { failuresIn } from './failures.ts'
import { omissionsOf } from './omissions.ts'

const kafka = loadDocument({ protocol }, { hosts: HOST_LIMITS.file }, knownNames()).document
const violating = {
  ...defaultInputs(kafka),
  seed: 1594,
  parameters: { truncate: 'high-watermark' },
  interventions: [
    '1ms:jump:C=1',
    ...[10, 16, 30, 60, 103].map((ms) => `${ms}ms:reboot:B2`),
    '200.728ms:delay:B1/records.21@B2=30000',
    '208ms:delay:B1/alive.27@C=30000',
    '210ms:reboot:B2',
  ].map(parseFault),
}

const experimentOf = async (document, inputs) => ({
  document,
  run: await recordRun(document, inputs),
  baseline: await recordRun(document, { ...inputs, interventions: [] }),
})
const namesNeedlessFault = ({ steps }) =>
  steps.at(-1).causes.some(({ sentence }) => sentence.includes('jumps'))

afterEach(() => vi.restoreAllMocks())

test('further runs are made only for a violation beside a protocol’s code', async () => {
  const experiment = await experimentOf(kafka, violating)
  expect(omissionsOf(experiment)).toHaveLength(8)
  expect(omissionsOf({ ...experiment, showsCode: false })).toEqual([])
  const harmless = { ...violating, interventions: violating.interventions.slice(0, 2) }
  expect(omissionsOf(await experimentOf(kafka, harmless))).toEqual([])
  const commit = libraryDocument('two-phase-commit')
  const interventions = ['1ms:reboot:P1', '2ms:crash:P2'].map(parseFault)
  const onKernels = await experimentOf(commit, { ...defaultInputs(commit), interventions })
  expect(omissionsOf({ ...onKernels, showsCode: true })).toEqual([])
})

test('an unrecorded run fails the same checks as its recording', async () => {
  for (const { inputs, summary } of withOmissions(await experimentOf(kafka, violating)).omissions) {
    const failed = [...summary.violations, ...(summary.limits ?? [])].map(({ check }) => check)
    const inTrace = failuresIn(await recordRun(kafka, inputs)).map(({ id }) => id)
    expect(new Set(failed)).toEqual(new Set(inTrace))
  }
})

test('a fault stays in the explanation if the run without it has no result', async () => {
  const experiment = await experimentOf(kafka, violating)
  const omissions = omissionsOf(experiment).map((inputs) => ({ inputs, summary: null }))
  expect(namesNeedlessFault(explain({ ...experiment, omissions }))).toBe(true)
})

test('the command leaves out a needless fault, and records only the run and its baseline', async () => {
  const append = vi.spyOn(Trace.prototype, 'append')
  expect(namesNeedlessFault(await runAndExplain(kafka, violating))).toBe(false)
  expect(new Set(append.mock.contexts).size).toBe(2)
})

test('the page leaves out a needless fault, and keeps only the run and its baseline', async () => {
  const { state, open } = testPage(libraryDocument, { plays: false })
  await open(kafka, { authored: true, inputs: violating })
  expect(isExplaining(state())).toBe(false)
  expect(namesNeedlessFault(explanationHere(state()))).toBe(false)
  expect(new Set([runKey(kafka, violating), ...state().prepared.keys()]).size).toBe(2)
})
