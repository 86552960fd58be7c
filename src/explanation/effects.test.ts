// @slow
import { expect, test } from 'vitest'
import {
  before,
  breaks,
  differs,
  falls,
  follows,
  opposes,
  repairs,
  rises,
  stays,
  whenChanged,
  whenLowered,
  whenRaised,
  whenSet,
} from '../scenario/document/authoring/effect-parts.ts'
import { is, metricIs } from '../scenario/document/authoring/shorthand.ts'
import { loadDocument } from '../scenario/document/loading/load.ts'
import { libraryDocument } from '../scenario/registry/catalogue.ts'
import { ownCopy } from '../sharing/links/own-copy.ts'
import { faultsIn, readExperiment } from '../testing/experiments/experiment-text.ts'
import { explainedRun } from '../testing/experiments/experiments.ts'
import { trial } from '../testing/runs/trial.ts'
import { explain } from './explain.ts'

const REASON = 'The author’s reason.'
const commit = libraryDocument('two-phase-commit')
const having = (document, ...effects) => ({ ...document, outcomes: [], effects })
const isShown = async (document, effect, change, baseline = {}) =>
  (await readExperiment(having(document, effect), change, baseline)).causes.includes(REASON)
const onParticipants = (...when) => whenChanged('participants', when, REASON)

test('the sentence joins the computed headline and figures', async () => {
  const change = { participants: 5 }
  const plain = await readExperiment(having(commit), change)
  const written = await readExperiment(
    having(commit, onParticipants(rises('messagesSent'))),
    change,
  )
  expect(plain.title).toBe('Protocol messages: 12 → 20')
  expect(written).toMatchObject({ title: plain.title, rows: plain.rows })
  expect(written.causes).toContain(REASON)
})

test.each([
  [onParticipants(rises('messagesSent')), [5]],
  [onParticipants(falls('messagesSent')), [2]],
  [onParticipants(differs('messagesSent')), [2, 5]],
  [onParticipants(follows('messagesSent')), [2, 5]],
  [onParticipants(opposes('messagesSent')), []],
  [onParticipants(stays('messagesSent')), []],
  [onParticipants(stays('participantState')), [2, 5]],
  [onParticipants(metricIs('messagesSent', '=', 8)), [2]],
  [onParticipants(before(metricIs('messagesSent', '=', 8))), []],
  [onParticipants(before(is('participants', 3))), [2, 5]],
  [onParticipants({ occurs: { kind: 'crash' } }), []],
  [whenRaised('participants', [differs('messagesSent')], REASON), [5]],
  [whenLowered('participants', [differs('messagesSent')], REASON), [2]],
  [whenSet('participants', 5, [differs('messagesSent')], REASON), [5]],
  [whenChanged('forceMs', [differs('messagesSent')], REASON), []],
])('%j is shown for %j participants instead of three', async (effect, expected) => {
  for (const participants of [2, 5])
    expect(await isShown(commit, effect, { participants })).toBe(expected.includes(participants))
})

test('a second parameter, another seed or a fault of the user’s leaves the plain account', async () => {
  const effect = onParticipants(rises('messagesSent'))
  const parameters = { participants: 5 }
  const interventions = faultsIn('900ms:crash:P1')
  expect(await isShown(commit, effect, { ...parameters, forceMs: 20 })).toBe(false)
  expect(await isShown(commit, effect, parameters, { interventions })).toBe(false)
  const document = having(commit, effect)
  const baseline = await explainedRun(document, {})
  for (const more of [{ seed: 2 }, { interventions }]) {
    const run = await explainedRun(document, { parameters, ...more })
    expect(explain({ document, run, baseline }).steps.at(-1).text).not.toContain(REASON)
  }
})

test('a new violation gets only a sentence that names its check', async () => {
  const document = libraryDocument('lost-reply')
  const off = { duplicateTable: 'off' }
  const onFilter = (comparison) => whenChanged('duplicateTable', [comparison], REASON)
  const [broken, repaired] = [breaks, repairs].map((each) =>
    onFilter(each('executed-at-most-once')),
  )
  expect(await isShown(document, onFilter(rises('executions')), off)).toBe(false)
  expect(await isShown(document, repaired, off)).toBe(false)
  expect(await isShown(document, broken, off)).toBe(true)
  expect(await isShown(document, repaired, { duplicateTable: 'kept' }, { parameters: off })).toBe(
    true,
  )
})

test('a written outcome takes precedence', async () => {
  const outcomes = [{ when: [is('participants', 5)], title: 'Five', text: 'There are five.' }]
  const document = { ...having(commit, onParticipants(rises('messagesSent'))), outcomes }
  expect(await readExperiment(document, { participants: 5 })).toMatchObject({
    text: 'There are five.',
  })
})

test('effects change no fingerprint', () => {
  const { effects, ...without } = commit
  expect(effects).not.toEqual([])
  expect(trial(commit).summary.fingerprint).toBe(trial(without).summary.fingerprint)
})

test('edited code has none of the lesson’s effects', () => {
  const paxos = having(
    libraryDocument('paxos'),
    whenChanged('quorum', [falls('messagesSent')], REASON),
  )
  expect(ownCopy(paxos, paxos.protocol).document.effects).toHaveLength(1)
  expect(ownCopy(paxos, `${paxos.protocol}\nx = 1\n`).document.effects).toBeUndefined()
})

test.each([
  [whenChanged('members', [rises('messagesSent')], REASON), 'there is no parameter “members”'],
  [onParticipants(rises('messageSent')), 'there is no metric of one run called “messageSent”'],
  [onParticipants(before(metricIs('speed', '=', 1))), '“speed” is not among the metrics'],
  [onParticipants(breaks('agree')), 'there is no check called “agree”'],
  [whenSet('fanOut', 'all', [rises('commitMs')], REASON), 'fanOut takes sequential or parallel'],
  [whenRaised('fanOut', [rises('commitMs')], REASON), 'fanOut is not a number'],
  [whenChanged('fanOut', [follows('commitMs')], REASON), 'fanOut is not a number'],
  [
    whenChanged('fanOut', [rises('commitMs')], '{metric:speed}'),
    '“speed” is not among the metrics',
  ],
])('%j is refused', (effect, problem) => {
  const { sentence } = loadDocument(
    having(commit, effect),
    { hosts: 64 },
    { checks: commit.checks },
  )
  expect(sentence).toMatch(/^effects\[0\]/)
  expect(sentence.replace(/"([^"]*)"/g, '“$1”')).toContain(problem)
})

test('the headline gives the parameter’s quantity, and not the lesson’s first metric', async () => {
  const { title, rows } = await readExperiment(libraryDocument('remote-disk-beats-local'), {
    clients: 20,
  })
  expect(title).toMatch(/^Time per remote page while W reads: 21.8\sms → 297\sms$/)
  expect(rows[0]).toMatch(/whole file: 21.8\sms → 75.4\sms$/)
})

test('the headline says that the quantity stays the same', async () => {
  const { title } = await readExperiment(
    libraryDocument('semaphores-and-threads'),
    { threads: 16 },
    { parameters: { clients: 2, requests: 1 } },
  )
  expect(title).toMatch(/^Throughput: still \d/)
})

test.each([
  ['parallel-make', { processors: 8 }, {}, /^Build time: 31.6\ss → 26.2\ss$/],
  ['store-and-forward', { hops: 8 }, { messagesPerCall: 1 }, /: 333\sms → /],
])(
  'in %s, the quantity is the first row under a written outcome',
  async (id, change, parameters, row) => {
    const document = libraryDocument(id)
    const { title, rows } = await readExperiment(document, change, { parameters })
    expect(document.outcomes.map((each) => each.title)).toContain(title)
    expect(rows[0]).toMatch(row)
  },
)

test('a value that is a name is shown in its author’s words', async () => {
  const { title, rows } = await readExperiment(libraryDocument('intentions-list'), { end: 'abort' })
  expect([title, ...rows].join()).toContain('whole transfer → no transfer')
})
