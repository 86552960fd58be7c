/** Links as this version writes them, and class lists made of them. */
import Papa from 'papaparse'
import { ChallengeSearch } from '../../../many-runs/search/challenge-search.ts'
import { startOf } from '../../../many-runs/search/results/challenge.ts'
import { defaultInputs } from '../../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import { activeSteps } from '../../../scenario/document/story/active-steps.ts'
import { namedInputs, runOfStep } from '../../../scenario/document/story/pictures.ts'
import {
  entries,
  exercises,
  library,
  libraryDocument,
} from '../../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../../sharing/links/interventions.ts'
import { decodeLink, encodeLink } from '../../../sharing/links/link.ts'
import { type LinkState, type LinkView, PANES, USUAL_VIEW } from '../../../sharing/links/state.ts'
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { applyEdits } from '../../fixtures/answers/edits.ts'
import { ANSWERS } from '../../fixtures/answers/index.ts'
import { cachedTrial } from '../../library/cached-runs.ts'
import { bugsOf, loadPlantedBug, PLANTED } from '../../protocols/planted.ts'
import { command } from '../../runs/command.ts'
import { trial } from '../../runs/trial.ts'
import { stepsOf } from '../corpus.ts'
import { marksOf, openFile } from '../sections.ts'

export const linkTo = (inputs: RunInputs, more: Partial<LinkState> = {}): string =>
  encodeLink({
    inputs,
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    ...more,
  })

export function entryOf(kind: string, link: string, output?: object) {
  const decoded = decodeLink(link)
  if (!decoded.ok) throw new Error(`${kind}: ${decoded.sentence}`)
  return { kind, link, state: decoded.state, output }
}

function stepLink(document: ScenarioDocument) {
  const story = activeSteps(document)
  const step = story[story.length >> 1]
  const name = runOfStep(document, step)
  const inputs = name ? namedInputs(document, name) : defaultInputs(document)
  const { trace, summary } = cachedTrial(document, inputs)
  const cursor = stepsOf(document, inputs, trace, name)[step.id]
  const fingerprint = summary.fingerprint.replace('·', '.')
  return entryOf('step', linkTo(inputs, { cursor, step: step.id, fingerprint }))
}

async function counterexample(...words: string[]) {
  const { link, violation } = JSON.parse((await command('check', ...words)).out)
  if (!link) throw new Error(`Check finds no counterexample for ${words.join(' ')}.`)
  return entryOf('counterexample', link, { violations: [{ check: violation.check }] })
}

export function withFaults(inputs: RunInputs, faults: readonly string[]): RunInputs {
  const added = faults.map(parseIntervention).map((parsed) => {
    if (!parsed.ok) throw new Error(parsed.sentence)
    return parsed.intervention
  })
  return { ...inputs, interventions: [...inputs.interventions, ...added] }
}

/** The first and a later step of experiments with a fault or a parameter, on a step's run. */
function experimentLinks() {
  const experiments: [id: string, faults: string[], parameters?: RunInputs['parameters']][] = [
    ['two-phase-commit', ['90ms:crash:C']],
    ['leader-election', ['83ms:isolate:P2']],
    ['raft-election', ['100ms:disconnect:S1,S2', '100ms:drift:S3=20%']],
    ['lost-reply', [], { duplicateTable: 'off' }],
  ]
  return experiments.flatMap(([id, faults, changes = {}]) => {
    const { inputs, cursor, step } = stepLink(libraryDocument(id)).state
    const tried = withFaults(
      { ...inputs, parameters: { ...inputs.parameters, ...changes } },
      faults,
    )
    return [1, 2].map((experiment) =>
      entryOf('experiment', linkTo(tried, { cursor, step, changes, experiment })),
    )
  })
}

function viewLinks() {
  const viewed = (id: string, view: Partial<LinkView>, more: Partial<LinkState> = {}) => {
    const { state } = stepLink(libraryDocument(id))
    return entryOf('view', encodeLink({ ...state, ...more, view: { ...USUAL_VIEW, ...view } }))
  }
  const timeRange = { from: 50e6, to: 150e6 }
  return [
    ...PANES.map((pane) => viewed('lost-reply', { pane, layer: 'packet' })),
    viewed('two-phase-commit', { tab: 'timeline', timeRange, unfolded: ['C', 'P1'] }),
    viewed('two-phase-commit', { figure: 'lock-table', diagramZoom: { zoom: 2, pan: 40 } }),
    viewed('two-phase-commit', {}, { selection: 'C', why: 'now' }),
    viewed('ethernet-collision', { tab: 'wire' }),
    viewed('paxos', { code: true }),
  ]
}

/** Each link carries its protocol, so no revision may ever change its run. */
function protocolFaultLinks() {
  const document = loadPlantedBug('raft')
  return [
    ['50ms:disconnect:S1,S2', '400ms:reconnect:S1,S2'],
    ['50ms:disconnect:S2@S1'],
    ['50ms:hold:*=100ms'],
    ['50ms:stall:*=60ms'],
    ['50ms:crash-before:S1/*@S3', '400ms:reboot:S1'],
    ['50ms:drift:S1=-10%'],
    ['50ms:jump:S1=-20ms'],
  ].map((faults) => {
    const inputs = withFaults(defaultInputs(document), faults)
    const { fingerprint, didNotApply } = trial(document, inputs).summary
    if (didNotApply.length > 0) throw new Error(`${faults.join(' ')} has no effect.`)
    return entryOf('fault', linkTo(inputs, { document }), { fingerprint })
  })
}

async function helpLink() {
  const lines = ['help', 'help make', 'ls'].map((line, i) => `${i + 1}s:type:W1:${line}`)
  const link = linkTo(withFaults(defaultInputs(libraryDocument('whole-system')), lines))
  const { fingerprint, terminals } = JSON.parse((await command('run', '--link', link)).out)
  return entryOf('help', link, { fingerprint, terminals })
}

export async function recordLinks() {
  const links = [
    await helpLink(),
    ...protocolFaultLinks(),
    ...experimentLinks(),
    ...viewLinks(),
    ...library.map(stepLink),
  ]
  for (const { document, mutants } of entries.filter((each) => each.document.protocol)) {
    const { parameters = {}, seed = 1 } = mutants.find(({ faults }) => !faults) ?? mutants[0]
    const settings = Object.entries(parameters).map((pair) => `--set=${pair.join('=')}`)
    links.push(await counterexample(document.id, `--seed=${seed}`, ...settings))
  }
  for (const { id } of exercises) links.push(await counterexample(id))
  for (const name of PLANTED) {
    const file = `src/testing/fixtures/${name}-bugs.py`
    links.push(await counterexample('--file', file, `--set=bug=${bugsOf(loadPlantedBug(name))[0]}`))
  }
  for (const document of exercises)
    links.push(entryOf('exercise answer', answersTo(document).Repaired))
  return links
}

function answersTo(exercise: ScenarioDocument) {
  const answer = (protocol: string): string => {
    const document = openFile({ document: { ...exercise, protocol } })
    return linkTo(defaultInputs(document), { document })
  }
  const starter = exercise.protocol as string
  const repaired = applyEdits(starter, Object.values(ANSWERS[exercise.id].right)[0])
  return {
    Repaired: answer(repaired),
    Unrepaired: answer(starter),
  }
}

function attemptsAt(document: ScenarioDocument, challenge) {
  const search = new ChallengeSearch(document, challenge)
  const link = (inputs: RunInputs): string => linkTo(inputs, { challenge: challenge.id })
  for (let i = 0; i < search.attempts; i++) {
    const solution = search.attempt(i)
    if (solution) return { Solved: link(solution), Untouched: link(startOf(document, challenge)) }
  }
  throw new Error(`The challenge ${challenge.id} of ${document.id} has no solution.`)
}

async function classList(document: ScenarioDocument, name: string, link: string, links: object) {
  const rows = Object.entries({ ...links, Damaged: link.slice(0, -3) })
  const list = Papa.unparse([
    ['Name', 'Link'],
    ...rows.map(([student, hash]) => [student, `https://example.org/${hash}`]),
    ['Absent', ''],
  ])
  const verdicts = (await marksOf({ link, list })).map((mark) => [mark.name, mark.verdict])
  const { id: scenario, revision } = document
  return { scenario, revision, name, link, list, verdicts: Object.fromEntries(verdicts) }
}

export async function recordClassLists() {
  const lists = []
  for (const document of exercises) {
    const link = linkTo(defaultInputs(document))
    lists.push(await classList(document, 'the exercise', link, answersTo(document)))
  }
  for (const document of library)
    for (const challenge of document.challenges ?? []) {
      const attempts = attemptsAt(document, challenge)
      lists.push(await classList(document, challenge.id, attempts.Untouched, attempts))
    }
  return lists
}
