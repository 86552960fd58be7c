import { expect, test } from 'vitest'
import { invariantsAt } from '../../analysis/invariants.ts'
import { observedValue } from '../../analysis/story/observed.ts'
import { run } from '../../cli/run.ts'
import { parseFault } from '../../many-runs/search/mutants.ts'
import { trial } from '../../testing/runs/trial.ts'
import { libraryDocument } from '../registry/catalogue.ts'

const POST = 'call:P1:multicast X'
const PROPOSE = 'call:P1:propose X'
const hold = (message) => `hold:${message}`

async function printed(id, ...entries) {
  const { text, status } = await run([
    id,
    '--set=byHand=on',
    ...entries.map((each) => `--at=0ns:${each}`),
  ])
  return { status, ...JSON.parse(text) }
}

const byHand = (id, entries, options = {}) =>
  trial(
    libraryDocument(id),
    {
      parameters: { byHand: 'on' },
      interventions: entries.map((each) => parseFault(`0ns:${each}`)),
    },
    'everything',
    options,
  )

const livenessAtEnd = (made) =>
  invariantsAt(made, made.trace.length)
    .filter(({ kind }) => kind === 'liveness')
    .map(({ state }) => state)

test('a question about an invariant that is not judged does not answer that it holds', () => {
  const made = byHand('causal-multicast', [POST, hold('P1/post.1@P3')])
  const invariant = made.setup.checks.find(({ kind }) => kind === 'liveness').id
  expect(observedValue(made, { invariant })).toBe('not judged')
})

test.each([
  ['P2', 'P1/post.1@P3'],
  ['P3', 'P1/post.1@P2'],
  ['P2', 'P1/post.9'],
])('a loss at %s is a violation although %s is held', async (loser, message) => {
  expect(
    await printed('causal-multicast', POST, `lose:P1/post.1@${loser}`, hold(message)),
  ).toMatchObject({
    status: 1,
    violations: [{ says: expect.stringMatching(`^${loser} has not delivered`) }],
    notJudged: [],
  })
})

test.each([
  ['causal-multicast', [POST, hold('P1/post.1@P3')]],
  ['mutual-exclusion', ['call:P1:request', hold('*')]],
  ['mutual-exclusion', ['call:P1:request', 'hold:*=10s']],
  ['mutual-exclusion', ['call:P1:request', hold('P1/request.1'), hold('P2/reply.1')]],
])('%s is not judged after %j', async (id, entries) => {
  const held = [{ limit: 'message-held', says: expect.stringContaining('Not judged') }]
  expect(await printed(id, ...entries)).toMatchObject({ status: 0, limits: [], notJudged: held })
  expect(livenessAtEnd(byHand(id, entries))).toEqual(['not judged'])
})

test('an invariant holds if the work gets done without the held message', () => {
  expect(livenessAtEnd(byHand('paxos', [PROPOSE, hold('A1/promise.1')]))).toEqual(['holds'])
})

test.each([
  ['paxos', PROPOSE, { limits: { eventsMax: 4 } }, 'broken-off'],
  ['lost-reply', 'call:A:get', { limits: { eventsMax: 8 } }, 'broken-off'],
  ['lost-reply', 'call:A:get', { untilNs: 1e6 }, 'not-at-rest'],
])('%s does not judge the liveness of %s within %j', (id, call, options, limit) => {
  const made = byHand(id, [call], options)
  expect(new Set(livenessAtEnd(made))).toEqual(new Set(['not judged']))
  expect(new Set(made.summary.notJudged.map((each) => each.limit))).toEqual(new Set([limit]))
})
