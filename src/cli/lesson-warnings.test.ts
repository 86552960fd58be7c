// @slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { applyAnnotation } from '../scenario/document/annotation/annotation.ts'
import { defaultInputs } from '../scenario/document/default-inputs.ts'
import { HOST_LIMITS, loadDocument } from '../scenario/document/loading/load.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { testPage } from '../testing/page/page.ts'
import { command } from '../testing/runs/command.ts'
import { trial } from '../testing/runs/trial.ts'
import { highlightWarnings, nameWarnings } from '../ui/authoring/editor/warnings.ts'

const folder = mkdtempSync(join(tmpdir(), 'warnings-'))
afterAll(() => rmSync(folder, { recursive: true }))

const DEPOSIT = JSON.stringify(
  JSON.parse(readFileSync('src/testing/fixtures/deposit.scenario.json', 'utf8')),
)

async function warningsOf(text: string, name = 'mine.json'): Promise<string[]> {
  writeFileSync(join(folder, name), text)
  const { status, out, err } = await command('run', '--file', join(folder, name))
  expect([status, err]).toEqual([0, ''])
  return JSON.parse(out).warnings
}

/** Each warning of the editor, with the text that it underlines. */
async function markedIn(text: string): Promise<string[]> {
  const { document } = loadDocument(text, { hosts: HOST_LIMITS.file })
  const simulate = async (inputs) => ({ ...trial(document, inputs), inputs })
  const run = await simulate(defaultInputs(document))
  const problems = await nameWarnings(text, { document, run }, simulate)
  return problems.map(({ from, to }) => text.slice(from, to))
}

test('a scenario whose names all match has no warning', async () => {
  expect(await warningsOf(DEPOSIT)).toEqual([])
})

test.each([
  [
    '"names":["B"]',
    '"names":["Bank"]',
    '"Bank"',
    /machines.1.: There is no machine "Bank"; use A or B/,
  ],
  ['"state":"balance"', '"state":"balanse"', '"balanse"', /"balanse"; the nearest is balance/],
  ['"layout"', '"links":[["A","C"]],"layout"', '"C"', /links: There is no machine "C"/],
  ['"at":{"ms":1}', '"at":{"kind":"crash"}', '"at"', /"B answers" does not occur/],
  ['"at":{"ms":2.3}', '"at":{"ms":0.5}', '"at"', /after the end of the step/],
  ['"highlight":["ACK"]', '"highlight":["DEPOSTI"]', '"DEPOSTI"', /the nearest is DEPOSIT/],
  ['"lose":["ACK"]', '"lose":["AKC"]', '"AKC"', /sends a message "AKC"; use DEPOSIT.* or ACK/],
  ['"machines":["B"]', '"machines":["Z"]', '"Z"', /domains.1.: There is no machine "Z"/],
  ['"label":"DEPOSIT"', '"label":"DEPOSITS"', '"DEPOSITS"', /receives.*nearest is DEPOSIT/],
  ['[{}]', '[{"from":{"ms":9},"to":{"ms":1}}]', '"from"', /ends before it begins/],
  ['[{}]', '[{"to":{"kind":"crash"}}]', '"to"', /rounds.0..to: This event does not occur/],
])('with %s changed to %s, it runs with one warning', async (right, wrong, marked, warning) => {
  const text = DEPOSIT.replace(right, wrong)
  expect(await warningsOf(text)).toEqual([expect.stringMatching(warning)])
  expect(await markedIn(text)).toEqual([marked])
})

test('a protocol’s stage may name a timer that only a fault would set', async () => {
  const protocol = `class Server(Node):
    def init(self):
        self.total = 0
    def on_retry(self):
        self.set_timer("retry", 10)
stage("ring", [{"names": ["S"], "inside": [{"state": "totl"}, {"state": "retry", "as": "timer"}]}])
`
  expect(await warningsOf(protocol, 'mine.py')).toEqual([
    expect.stringMatching(/^protocol: stage.*"totl"; the nearest is total/),
  ])
})

const COMMIT = libraryDocument('two-phase-commit')
const RULE_STEP = { time: 60e6, title: '', text: 'Look.', tab: 'rules', figure: 'sequence' }
const GOAL = { goal: 'Block it.', hint: '', metric: 'participantState', is: '=', value: 'in-doubt' }

function savedCopy(parts) {
  const run = { switches: { fanOut: 'parallel' }, seed: 1, interventions: [] }
  return applyAnnotation(COMMIT, { title: '', steps: [], takeaway: '', run, ...parts }).document
}

test.each([
  ['lesson', { steps: [RULE_STEP] }],
  ['challenge', { challenge: { ...GOAL, faults: 1, actions: ['crash'] } }],
])('in a teacher’s saved %s, only a rule with an example must be followed', async (_, parts) => {
  const text = JSON.stringify({ ...savedCopy(parts), id: 'mine' })
  expect([await warningsOf(text), await markedIn(text)]).toEqual([[], []])
  const withExample = text.replace('"id":"vote-no"', '$&,"example":{}')
  expect(await warningsOf(withExample)).toContainEqual(expect.stringContaining('"vote-no"'))
})

test('a step’s highlights are looked for in its own tab', async () => {
  const steps = ['rule:vote-yes', 'nope'].map((highlight) => ({ ...RULE_STEP, highlight }))
  const document = savedCopy({ steps })
  const { open, state } = testPage()
  await open(document, { authored: true })
  expect(await highlightWarnings(JSON.stringify(document), state())).toMatchObject([
    { message: expect.stringContaining('“nope”') },
  ])
})

const CRASH = { time: 110e6, action: 'crash', target: 'C' }
const says = 'It is **{metric:participantState}**.'
const CHALLENGE = {
  id: 'block',
  goal: 'Block it.',
  budget: { faults: 1, actions: ['crash'], at: ['C'] },
  metWhen: [{ metric: 'participantState', is: '=', value: 'in-doubt', says }],
  explanation: 'It stays {metric:participantState}.',
  solution: [CRASH],
}
const PLAIN = savedCopy({ steps: [RULE_STEP], run: { switches: {}, seed: 1, interventions: [] } })
const withChallenge = (change) =>
  JSON.stringify({ ...PLAIN, challenges: [{ ...CHALLENGE, ...change }] })

test.each([
  [{ solution: [{ ...CRASH, target: 'Cc' }] }, /solution: .*cannot be run.*“Cc”; the nearest is C/],
  [{ solution: [{ ...CRASH, target: 'P1' }] }, /solution: .*Only C may fail/],
  [{ solution: [CRASH, { ...CRASH, time: 200e6 }] }, /solution: .*budget is 1 fault/],
  [{ solution: [{ ...CRASH, time: 110 }] }, /solution: .*not reached.*nanoseconds/],
  [{ showMe: false }, /solution: Students can read/],
  [{ explanation: 'It is {metric:nope}.' }, /explanation: There is no metric "nope"/],
  [{ metWhen: [{ ...CHALLENGE.metWhen[0], says: '{switch:fanOt}' }] }, /says: .*nearest is fanOut/],
])('a challenge with %j has one warning', async (change, warning) => {
  expect(await warningsOf(withChallenge(change))).toEqual([expect.stringMatching(warning)])
})

test('a right challenge has no warning, and its sentences have the run’s values', async () => {
  expect(await warningsOf(withChallenge({}))).toEqual([])
  const attempt = ['--challenge', 'block', '--at', '110ms:crash:C']
  const { out } = await command('run', '--file', join(folder, 'mine.json'), ...attempt)
  expect(JSON.parse(out).challenge).toMatchObject({
    conditions: [{ says: 'It is **in-doubt**.', met: true }],
    explanation: 'It stays in-doubt.',
  })
})
