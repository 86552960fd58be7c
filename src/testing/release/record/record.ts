/** Records what this version writes and prints, as a new folder of the corpus. `npm run release` calls it. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { newProtocol } from '../../../scenario/document/templates/new-protocol.ts'
import { caseStudies, entries, exercises, library } from '../../../scenario/registry/catalogue.ts'
import { PROGRAMS } from '../../../scenario/registry/programs.ts'
import { cachedTrial } from '../../library/cached-runs.ts'
import { command } from '../../runs/command.ts'
import { trial } from '../../runs/trial.ts'
import { corpus, FOLDER, RELEASES, withoutRepeats } from '../corpus.ts'
import { argumentNames, nameGroups } from '../names.ts'
import { pinnedRuns, simulate } from '../pinned-runs.ts'
import { practiceValues } from '../practice.ts'
import { openFile } from '../sections.ts'
import { recordAnchors, recordCoursePages, recordLab, recordSweeps } from './addresses.ts'
import { recordAssignments } from './assignments.ts'
import { byHandLinks } from './by-hand.ts'
import { recordChallenges } from './challenges.ts'
import { recordComparisons } from './comparisons.ts'
import { recordEdited } from './edited.ts'
import { renewEditions } from './editions.ts'
import { recordKeptSandboxes } from './kept-sandboxes.ts'
import { recordClassLists, recordLinks } from './links.ts'
import { recordOutcomes } from './outcomes.ts'
import { recordOutlines } from './outlines.ts'
import { recordOwnScenarios } from './own-scenarios.ts'
import { recordPages } from './pages.ts'
import { recordDemonstrations, recordFollowings, recordRuleNumbers } from './rules.ts'
import { recordCourse, recordReadings, recordScreens } from './screens.ts'
import { sessionLinks } from './sessions.ts'
import { recordTeacherSteps } from './teacher-steps.ts'
import { recordAnnotations, recordLectures } from './teaching.ts'
import { recordTexts } from './texts.ts'
import { recordTimelines } from './timelines.ts'
import { recordViews } from './views.ts'
import { recordWork } from './work.ts'

export { recordHighlights } from './highlights.ts'

const documents = [...library, ...exercises, ...caseStudies]
const fixture = (name: string): string => `src/testing/fixtures/${name}`

const runsOf = (document: ScenarioDocument) =>
  pinnedRuns(document).map((run) => {
    const { digest, display, endReason, ...results } = simulate(document, run).results
    return { inputs: run.inputs, ...results }
  })

function savedCopy(document: ScenarioDocument) {
  const { fingerprint } = cachedTrial(document).summary
  return { name: document.id, document, inputs: defaultInputs(document), fingerprint }
}

function pythonFiles() {
  const fixtures = [
    'paxos.py',
    'paxos-bugs.py',
    'raft-bugs.py',
    'register-bugs.py',
    'lease-drift.py',
    'raft-prevote.py',
    'redlock-pause.py',
  ]
  const texts = [
    ['new-protocol.py', newProtocol],
    ...fixtures.map((name) => [name, readFileSync(fixture(name), 'utf8')]),
  ]
  return texts.map(([name, text]) => {
    const loaded = openFile({ text })
    const { fingerprint } = trial(loaded).summary
    return { name, text, loaded, inputs: defaultInputs(loaded), fingerprint }
  })
}

async function practiceOf(entry) {
  const { id, revision } = entry.document
  return { scenario: id, revision, values: await practiceValues(entry) }
}

function names() {
  const groups = Object.entries(nameGroups()).filter(([, each]) => Array.isArray(each))
  const programs = [...PROGRAMS].map(([program, { args }]) => ({
    program,
    names: argumentNames(args),
    defaults: Object.fromEntries(Object.entries(args).map(([name, each]) => [name, each.default])),
  }))
  return [...groups.map(([group, each]) => ({ group, names: each })), ...programs]
}

/** Add a command here when it gains a flag. Those of earlier releases are repeated too. */
const COMMANDS = [
  ['check', 'lost-reply', '--runs', '3', '--json'],
  ['check', 'repair-paxos', '--seed', '2'],
  ['check', '--file', fixture('paxos-bugs.py'), '--set', 'bug=own-value'],
  ['check', 'paxos', '--at', '1ms:crash:A1'],
  ['run', '--file', fixture('paxos.py')],
  ['mark', '--json'],
  ['run', 'two-phase-commit', '--at', '90ms:crash:C', '--explain'],
  ['run', 'raft-election', '--at', '100ms:disconnect:S1@S2', '--at', '100ms:drift:S3=-10%'],
  ['check', 'repair-at-most-once', '--workers', '1'],
  ['what-if', 'lost-reply', '--fault', 'crash'],
  ['rules', 'two-phase-commit', '--followed', '--json'],
  ['rules', 'paxos'],
  ['rules', 'pipeline'],
  ['practice', 'lost-reply'],
  ['practice', 'pipeline'],
]

async function commands() {
  const all = [...corpus('commands').map(({ argv }) => argv), ...COMMANDS]
  const recorded = []
  for (const argv of new Map(all.map((each) => [each.join(' '), each])).values())
    recorded.push({ argv, status: (await command(...argv)).status })
  return recorded
}

/** The files of a release, in the order in which they are recorded. */
export const RECORDERS = {
  work: recordWork,
  anchors: recordAnchors,
  lectures: recordLectures,
  annotations: recordAnnotations,
  outlines: recordOutlines,
  texts: recordTexts,
  'own-scenarios': recordOwnScenarios,
  assignments: recordAssignments,
  views: recordViews,
  timelines: recordTimelines,
  lab: recordLab,
  sweeps: recordSweeps,
  'course-pages': recordCoursePages,
  challenges: recordChallenges,
  comparisons: recordComparisons,
  screens: recordScreens,
  sandboxes: recordKeptSandboxes,
  readings: recordReadings,
  links: async () => [...(await recordLinks()), ...byHandLinks(), ...(await sessionLinks())],
  pages: () => library.flatMap(recordPages),
  edited: recordEdited,
  runs: () => documents.flatMap(runsOf),
  scenarios: () => [...documents.map(savedCopy), ...pythonFiles()],
  classes: recordClassLists,
  names,
  commands,
  outcomes: recordOutcomes,
  steps: recordTeacherSteps,
  rules: recordRuleNumbers,
  demonstrations: recordDemonstrations,
  followings: recordFollowings,
  course: recordCourse,
  practice: () => Promise.all(entries.filter(({ practice }) => practice).map(practiceOf)),
}

export async function record(release: string): Promise<void> {
  const files: Record<string, object[]> = {}
  for (const [name, recorder] of Object.entries(RECORDERS)) files[name] = await recorder()
  renewEditions()
  mkdirSync(`${FOLDER}/${release}`, { recursive: true })
  for (const [name, lines] of Object.entries(files)) {
    const texts = lines.map((line) => JSON.stringify(line))
    const text = `${withoutRepeats(name, texts).join('\n')}\n`
    writeFileSync(`${FOLDER}/${release}/${name}.jsonl.gz`, gzipSync(text, { level: 9 }))
  }
  writeFileSync(`${FOLDER}/releases.json`, `${JSON.stringify([...RELEASES, release])}\n`)
}
