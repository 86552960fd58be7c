/** Today's results for a scenario's runs, and for the files, links and class lists that releases made with it. */

import { isDeepStrictEqual } from 'node:util'
import { stepCursors } from '../../analysis/story/story-steps.ts'
import type { Simulator } from '../../many-runs/marking/assignment.ts'
import { readClassList } from '../../many-runs/marking/class-list.ts'
import { type Mark, markClass, openAssignment } from '../../many-runs/marking/mark.ts'
import { judgeAttempt } from '../../many-runs/search/attempt.ts'
import { Check } from '../../many-runs/search/check.ts'
import type { CheckResult } from '../../many-runs/search/results/check.ts'
import { bindDocument } from '../../scenario/document/binding/bind.ts'
import { setupFingerprint } from '../../scenario/document/binding/setup-fingerprint.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { parseWithSchema } from '../../scenario/document/schema/parse-with-schema.ts'
import { predicate } from '../../scenario/document/schema/story-schema.ts'
import { answerPicture } from '../../scenario/document/story/pictures.ts'
import { entries, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { knownNames } from '../../scenario/runner/known.ts'
import { findRecord } from '../../simulation/trace/matching.ts'
import { memoize } from '../harness/memoize.ts'
import { cachedTrial } from '../library/cached-runs.ts'
import { command } from '../runs/command.ts'
import { trial } from '../runs/trial.ts'
import type { Values } from './baseline-file.ts'
import { corpus, findMissing, recordsHash, stepsOf } from './corpus.ts'
import { digestOfText } from './digest.ts'
import { type PinnedRun, pinnedRuns, resultsOf, simulate } from './pinned-runs.ts'
import { practiceValues } from './practice.ts'

/** What a release recorded. Only a raised revision allows the values to differ, and nothing allows a name to go. */
export interface Released {
  readonly release: string
  /** Null if the scenario is a user's own, which has no revision to raise. */
  readonly revision: number | null
  readonly values: Values
  readonly missingNames?: readonly string[]
}

export interface Section {
  readonly heading: string
  readonly values: Values
  readonly released: readonly Released[]
}

const json = (value: unknown): string => JSON.stringify(value) ?? 'absent'

const prefixed = (prefix: string, values: object = {}, text = json): Values =>
  Object.fromEntries(
    Object.entries(values).map(([key, value]) => [`${prefix} ${key}`, text(value)]),
  )

const instant = (cursor): string =>
  cursor ? `${cursor.time} ns, record ${cursor.ordinal}` : 'none'

function outcome({ violations, limits, exercised }): string {
  const findings = [
    ...violations.map((time) => `violated at ${time} ns`),
    ...limits.map(({ limit, time }) => `${limit} at ${time} ns`),
  ]
  return [...findings, exercised ? 'exercised' : 'not exercised'].join(', ')
}

function valuesOfRun({ metrics, derived, checks, pairs: _, ...hashes }): Values {
  return {
    ...hashes,
    ...prefixed('metric', { ...metrics, ...derived }),
    ...prefixed('check', checks, outcome),
  }
}

/** A new parameter changes the first half of a fingerprint. Nothing stored reads that half of a lesson on kernels. */
const withSecondHalf = ({ fingerprint, ...values }: Values): Values => ({
  ...values,
  ...(fingerprint && { records: recordsHash(fingerprint) }),
})

/** A protocol's fingerprint hashes its text, so editing an invariant, a comment or a mark changes it, but not `events`. */
function keptOfRun({ fingerprint, events, metrics, derived, checks }): Values {
  return events
    ? { events }
    : withSecondHalf(valuesOfRun({ fingerprint, metrics, derived, checks }))
}

function instantsIn(document: ScenarioDocument, { inputs, names }: PinnedRun, trace): Values {
  const instants = [...names].flatMap((name) => {
    const steps = Object.entries(stepsOf(document, inputs, trace, name)).filter(([, at]) => at)
    const answers = document.story.flatMap((step) => {
      const question = document.predictions.find(({ id }) => id === step.ask)
      if (!question || question.run !== name) return []
      const [cursor] = stepCursors(trace, [answerPicture(document, step, question)])
      return [[`answer ${question.id}`, instant(cursor)]]
    })
    return [...steps.map(([id, cursor]) => [`step ${id}`, instant(cursor)]), ...answers]
  })
  return Object.fromEntries(instants)
}

function runSection(document: ScenarioDocument, run: PinnedRun): Section {
  const { trace, results } = simulate(document, run)
  const values = { ...valuesOfRun(results), ...instantsIn(document, run, trace) }
  const released = run.released.map(({ release, inputs, ...its }) => {
    const names = Object.keys(valuesOfRun(its)).filter((key) => /^(metric|check) /.test(key))
    const missingNames = findMissing(names, Object.keys(values))
    return { release, revision: inputs.revision, values: keptOfRun(its), missingNames }
  })
  return { heading: run.heading, values, released }
}

export function openFile({ text, document }): ScenarioDocument {
  const load = loadDocument(
    text ?? JSON.stringify(document),
    { hosts: HOST_LIMITS.file },
    knownNames(),
  )
  if (!load.ok) throw new Error(`A released file does not open: ${load.sentence}`)
  return load.document
}

export const idOfFile = (file): string => (file.loaded ?? file.document).id

const queriesOf = (queries): Values =>
  queries.length > 0 ? { 'records found': digestOfText(json(queries)) } : {}

/** What decides a run, which `added` does not. */
function setupOf(document: ScenarioDocument): object {
  const { unhashed, ...bound } = bindDocument(document, {}).bound
  return bound
}

/** The fingerprint of a lesson's run, with the first half of its copy. */
function withOwnSetup(copy: ScenarioDocument, fingerprint: string, inputs?: object): string {
  const { parameters, seed } = { ...defaultInputs(copy), ...inputs }
  const { bound } = bindDocument(copy, parameters)
  return `${setupFingerprint(bound, seed)}·${recordsHash(fingerprint)}`
}

function fileSection(file): Section {
  const { release, inputs, fingerprint, steps, queries = [] } = file
  const document = openFile(file)
  const current = libraryDocument(document.id)
  // A copy of a lesson shows whether its programs still run it. The lesson's own runs have the other results.
  const isCopy = current !== undefined && (file.name ?? document.id) === document.id
  const isSameRun = isCopy && isDeepStrictEqual(setupOf(document), setupOf(current))
  const run = isSameRun
    ? cachedTrial(current, inputs)
    : trial(document, inputs, isCopy && !steps ? 'nothing' : 'everything', { derived: false })
  const { endReason } = run.summary
  const today = isSameRun
    ? withOwnSetup(document, run.summary.fingerprint, inputs)
    : run.summary.fingerprint
  const found = queries.map(({ at }) => ({
    at,
    record: findRecord(run.trace, parseWithSchema(predicate, at)),
  }))
  const values = {
    ...(isCopy ? { fingerprint: today, endReason } : valuesOfRun(resultsOf(run))),
    ...prefixed('step', steps && stepsOf(document, inputs, run.trace), instant),
    ...queriesOf(found),
  }
  const kept = { fingerprint, ...prefixed('step', steps, instant), ...queriesOf(queries) }
  // A saved protocol holds its own code, which no revision of the lesson changes.
  const revision = current && document.protocol === undefined ? document.revision : null
  const heading = `file ${file.name ?? document.id} of ${release}`
  return { heading, values, released: [{ release, revision, values: kept }] }
}

function valuesOfOutput({
  fingerprint,
  missingBeats,
  terminals,
  challenge,
  violations = [],
}): Values {
  const { id, met, goalReached, faultsUsed } = challenge ?? {}
  return {
    ...(fingerprint && { fingerprint }),
    ...(missingBeats && { 'missing steps': json(missingBeats) }),
    ...prefixed('terminal', terminals),
    ...(challenge && { challenge: json({ id, met, goalReached, faultsUsed }) }),
    ...Object.fromEntries(violations.map(({ check }) => [`check ${check}`, 'violated'])),
  }
}

/** Several releases have recorded the same links. */
const runLink = memoize((link: string) => command('run', '--link', link))

async function linkSection({ release, kind, link, state, output }): Promise<Section> {
  const { status, out, err } = await runLink(link)
  if (status > 1) throw new Error(`A link of ${release} does not run: ${err}`)
  const { scenario, revision } = state.inputs
  const isOwn = !libraryDocument(scenario) || state.document?.protocol !== undefined
  const isOnKernels = !isOwn && !state.document && libraryDocument(scenario).protocol === undefined
  const kept = isOnKernels ? withSecondHalf(valuesOfOutput(output)) : valuesOfOutput(output)
  // What `help` prints may change, so only the baseline holds such a session's results.
  const released =
    kind === 'help' ? [] : [{ release, revision: isOwn ? null : revision, values: kept }]
  return {
    heading: `${kind} link ${link.split('.').at(-1)} of ${release}`,
    values: valuesOfOutput(JSON.parse(out)),
    released,
  }
}

/** Enough to reject each exercise's starter. A correct answer would use all the runs that it is given. */
const MARKING_RUNS = 300

/** Several releases have recorded the same answers. */
const cachedCheck = memoize(
  (answer: ScenarioDocument): CheckResult =>
    new Check(answer, defaultInputs(answer)).result(MARKING_RUNS),
)

export async function marksOf({ link, list }): Promise<Mark[]> {
  const simulator: Simulator = {
    findScenario: libraryDocument,
    judgeAttempt: async (question) => judgeAttempt(question),
    check: async (document) => cachedCheck(document),
  }
  const assignment = await openAssignment(link, simulator)
  return markClass(assignment, (await readClassList(list)).submissions, { simulator, site: '' })
}

const cachedMarks = memoize(marksOf)

async function classSection(entry): Promise<Section> {
  const { release, name, revision, verdicts, link, list } = entry
  const values = (await cachedMarks({ link, list })).flatMap(
    ({ name: student, verdict, reason }) => [
      [`verdict of ${student}`, verdict],
      [`reason of ${student}`, reason],
    ],
  )
  return {
    heading: `class list for ${name} of ${release}`,
    values: Object.fromEntries(values),
    released: [{ release, revision, values: prefixed('verdict of', verdicts, String) }],
  }
}

async function practiceSections(id: string): Promise<Section[]> {
  const entry = entries.find(({ document }) => document.id === id)
  const released = corpus('practice').filter(({ scenario }) => scenario === id)
  if (!entry || !(entry.practice || released[0])) return []
  return [{ heading: 'practice', values: await practiceValues(entry), released }]
}

const ranFiles = () => corpus('scenarios').filter(({ fingerprint }) => fingerprint)
const ranLinks = () => corpus('links').filter(({ output }) => output)

/** The ids in releases' files and links, which include those of users' own scenarios. */
export const releasedIds = (): string[] => [
  ...corpus('runs').map(({ inputs }) => inputs.scenario),
  ...ranFiles().map(idOfFile),
  ...ranLinks().map(({ state }) => state.inputs.scenario),
]

export async function sectionsOf(id: string): Promise<Section[]> {
  const document = libraryDocument(id)
  const runs = document ? pinnedRuns(document).map((run) => runSection(document, run)) : []
  const sections = [
    ...runs,
    ...(await practiceSections(id)),
    ...ranFiles()
      .filter((file) => idOfFile(file) === id)
      .map(fileSection),
  ]
  for (const link of ranLinks().filter(({ state }) => state.inputs.scenario === id))
    sections.push(await linkSection(link))
  for (const entry of corpus('classes').filter(({ scenario }) => scenario === id))
    sections.push(await classSection(entry))
  return sections
}
