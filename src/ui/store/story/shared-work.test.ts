// @slow
// What a teacher makes with changed parameters and another seed is the same for the students.
import { expect, test } from 'vitest'
import { markClass, openAssignment } from '../../../many-runs/marking/mark.ts'
import { judgeAttempt } from '../../../many-runs/search/attempt.ts'
import { fault } from '../../../scenario/document/authoring/shorthand.ts'
import { HOST_LIMITS, loadDocument } from '../../../scenario/document/loading/load.ts'
import { valuesOf } from '../../../scenario/document/parameters.ts'
import { lessonInputs } from '../../../scenario/document/story/pages.ts'
import { library, libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { decodeLink, offerLink } from '../../../sharing/links/link.ts'
import { ownCopy } from '../../../sharing/links/own-copy.ts'
import { startLink } from '../../../testing/page/lecturer.ts'
import { testPage } from '../../../testing/page/page.ts'
import { recordRun } from '../../../testing/runs/trial.ts'
import { entryLinksOf } from '../links/entry-links.ts'
import { readLink } from '../links/link.ts'
import '../links/own-document.ts'
import { finishDraft } from './annotating.ts'

const LESSON = { steps: [{ time: 0, title: '', text: 'A caption.' }] }
const simulator = {
  findScenario: libraryDocument,
  judgeAttempt: async (each) => judgeAttempt(each),
}
const opened = async (link) => (await readLink(link, libraryDocument)).opening.document
const reloaded = (document) =>
  loadDocument(JSON.stringify(document), { hosts: HOST_LIMITS.library })

/** The second half of a fingerprint hashes the records. */
function resultOf(document, inputs) {
  const { setup, summary } = recordRun(document, inputs, 'nothing')
  const { fingerprint, metrics, violations, simulatedNs } = summary
  const records = fingerprint.split('·')[1]
  return { parameters: setup.parameters, records, metrics, violations, simulatedNs }
}

function sharedLink(document, run, draft) {
  const { store, state } = testPage()
  const annotation = { title: '', steps: [], takeaway: '', ...draft }
  state().openRun(readLink(startLink(document.id, { annotation }, run), libraryDocument).opening)
  expect(finishDraft(store), state().notice?.sentence).toBe(true)
  return entryLinksOf(state()).address
}

async function markOf(link, answer) {
  const { state } = decodeLink(link)
  const links = [offerLink({ ...state, inputs: { ...state.inputs, ...answer } }).link]
  const assignment = await openAssignment(link, simulator)
  return (await markClass(assignment, [{ name: 'Al', id: '', links }], { simulator, site: '' }))[0]
}

const challengeFor = (metric, value, actions) => ({
  challenge: {
    goal: 'Reach it.',
    hint: '',
    faults: 2,
    actions,
    metric,
    is: '=',
    value: `${value}`,
  },
})

const inPython = library
  .filter(({ protocol }) => protocol)
  .map(({ id, switches }) => {
    const { key, values } = switches.find(({ key }) => key !== 'byHand')
    return [id, { [key]: values.at(-1).value }]
  })

test.each([
  ...inPython,
  ['paxos', { acceptors: '5' }, [fault(2, 'crash', 'A5')]],
  ['paxos', { byHand: 'on' }, [{ ...fault(1, 'call', 'P1'), text: 'propose tea' }]],
  ['mutual-exclusion', { algorithm: 'central' }, [fault(20, 'crash', 'S')]],
  ['consistent-hashing', { ring: '1,9,14' }, [fault(2, 'crash', 'N9')]],
  ['lost-reply', { duplicateTable: 'off', alienRetentionMs: 500 }],
  ['two-phase-commit', { fanOut: 'parallel' }],
  ['store-and-forward', { byHand: 'on' }],
])('a lesson and a challenge on %s keep %j', async (id, parameters, faults) => {
  const base = libraryDocument(id)
  const lastMachine = () => recordRun(base, { parameters }, 'nothing').setup.hosts.at(-1).name
  const interventions = faults ?? [fault(20, 'crash', lastMachine())]
  const run = { parameters, seed: 77, interventions }
  const expected = resultOf(base, run)

  const lesson = await opened(sharedLink(base, run, LESSON))
  for (const each of [lesson, reloaded(lesson).document])
    expect(resultOf(each, lessonInputs(each, each.story[0].run ?? null))).toEqual(expected)

  const { name } = base.metrics.findLast(
    ({ name, kind }) => kind === 'run' && Number.isInteger(expected.metrics[name]),
  )
  const link = sharedLink(
    base,
    run,
    challengeFor(name, expected.metrics[name], [interventions[0].action]),
  )
  expect(resultOf(await opened(link), { interventions })).toEqual(expected)
  expect(await markOf(link, { interventions })).toMatchObject({
    verdict: 'solved',
    definitionChanged: false,
  })
})

const QUORUM_OF_ONE =
  '#s=1d.TY_BasMwEER_xezZhKTQHAyF3voRJZStsrVFZcmRVnaC8b9nZAeSk2Z3RqOnmZIRz9EGamjga0ifB6pJMe1xDtH6ot_M8Xe3P76fsTMdOye-Feyfuib2PiirDZ6amdSqKwkYSWVI1Hyf0Mv_whPfNuOlaaY2sMP6S7TSKVQjuyypMl1I4ncIdxsJVC8arYHeMj9bBsY6F1poixfpA-KPs1MMBxCaQldQYAfHKgSm0a6y5LmNIr3goaWmmNePpMmq6Yo90yWHmHt0wU4i57UVXBJHXHp0n5ZluQM.gr6186'
const FIVE_ACCEPTORS =
  '#s=1d.RU-7DsIwDPyVyGOFqgKCIRMTIz-AGNzUUgNtUiWmD1X5dxwqgRefz9b5boVoyGGwHjQMOPt42cMOWKZK-hCsy_hgznVZnU-NcOicZ2TrHegV2HJHciGLyDRE0PdM9sIdq61E7n_ENGfBqx1JoTE0sA9RK1RF0ePTB8uLQBsVt4GoFHzzTFo6t8KiawTWvmuKQkXGpYT0EFV8EU64bD_C-2stTpZNS2Jphd8r0KckVoka0PsdSDwKI7kcJ3t_pJQ-.o5ci77'

test('links of earlier releases get their parameters back', async () => {
  const interventions = [fault(0, 'isolate', 'A3,P2')]
  for (const parameters of [{}, { quorum: '1' }])
    expect((await markOf(QUORUM_OF_ONE, { parameters, interventions })).verdict).toBe('solved')
  const { setup } = recordRun(await opened(FIVE_ACCEPTORS), {}, 'nothing')
  expect(setup.hosts.filter(({ name }) => name.startsWith('A'))).toHaveLength(5)
})

test('an edit of a parameter’s first value takes effect, and leaves the other defaults', () => {
  const codeWith = (sizes) =>
    `SIZE = param("size", [${sizes}])\nFAST = param("fast", True)\nclass Server(Node):\n    count = SIZE\n`
  const [protocol, edited] = [codeWith('1, 2, 3'), codeWith('3, 2, 1')]
  const saved = reloaded({ protocol }).document
  expect(valuesOf(reloaded({ ...saved, protocol: edited }).document, {}).size).toBe('3')
  const shared = reloaded({ protocol, protocolDefaults: { size: 2, fast: 'off' } }).document
  expect(valuesOf(shared, {})).toEqual({ size: '2', fast: 'off' })
  expect(valuesOf(ownCopy(shared, edited).document, {})).toEqual({ size: '3', fast: 'off' })
  expect(reloaded({ protocol, protocolDefaults: { size: 4 } }).sentence).toMatch(
    /^protocolDefaults: size takes 1, 2 or 3/,
  )
})
