// @slow
import { expect, test } from 'vitest'
import { ChallengeSearch } from '../../many-runs/search/challenge-search.ts'
import {
  budgetProblems,
  faultsUsed,
  judge,
  startOf,
} from '../../many-runs/search/results/challenge.ts'
import { HOST_LIMITS, loadDocument } from '../../scenario/document/loading/load.ts'
import { gallery, lectures, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { parseIntervention } from '../../sharing/links/interventions.ts'
import { command } from '../runs/command.ts'
import { trial } from '../runs/trial.ts'
import { linkOf, solve, verdictOf } from './challenge-tests.ts'

const faults = (...written) => written.map((each) => parseIntervention(each).intervention)

test.each(lectures)('the lecture $id has a challenge', ({ inClass, afterClass }) => {
  const challenges = [...inClass, ...afterClass].flatMap(
    (id) => libraryDocument(id).challenges ?? [],
  )
  expect(challenges.length).toBeGreaterThan(0)
})

test.each(['time', 'consensus', 'scale'])('the lecture %s has two repair exercises', (id) => {
  const { inClass, afterClass } = lectures.find((each) => each.id === id)
  const cards = gallery.filter((card) => [...inClass, ...afterClass].includes(card.id))
  expect(cards.flatMap((card) => card.exercises ?? [])).toHaveLength(2)
})

test('a run that was broken off meets no goal', () => {
  const document = libraryDocument('two-phase-commit')
  const challenge = { ...document.challenges[0], metWhen: [{ never: { kind: 'decided' } }] }
  const inputs = startOf(document, challenge)
  const run = trial(document, inputs, 'everything', { limits: { eventsMax: 20 } })
  expect(judge(document, challenge, { inputs, ...run })).toMatchObject({
    met: false,
    problems: [expect.stringContaining('broken off')],
  })
})

test('blocking one participant is not blocking all', async () => {
  const attempt = (fault) =>
    verdictOf('two-phase-commit', '--challenge', 'block-everyone', '--at', fault)
  expect((await attempt('120ms:crash:C')).met).toBe(true)
  expect((await attempt('120ms:crash:P2')).met).toBe(false)
  expect((await attempt('1ms:crash:C')).met).toBe(false)
})

test.each([
  [['--set', 'duplicateTable=off'], /parameter .* must be kept/],
  [['--at', '100ms:lose:*', '--at', '900ms:lose:*'], /budget is 1 fault, and this run uses 2/],
  [['--at', '100ms:corrupt:*'], /does not allow you to corrupt a message/],
])('reaching the goal with %j is against the rules', async (args, problem) => {
  expect(await verdictOf('lost-reply', '--challenge', 'execute-twice', ...args)).toMatchObject({
    met: false,
    goalReached: true,
    problems: [expect.stringMatching(problem)],
  })
})

test('a near miss names its unmet condition, and only a solution is explained', async () => {
  const attempt = (fault) =>
    verdictOf('two-phase-commit', '--challenge', 'block-everyone', '--at', fault)
  const miss = await attempt('80ms:crash:C')
  expect(miss.conditions[0]).toEqual({ says: 'All three participants vote YES.', met: false })
  expect(miss.explanation).toBeUndefined()
  expect((await attempt('120ms:crash:C')).explanation).toContain('blocking')
})

test('another seed is a solution only if the challenge does not fix its own', () => {
  const document = libraryDocument('ethernet-collision')
  const [free] = document.challenges
  const inputs = startOf(document, { ...free, seed: 2 })
  const attempt = { inputs, ...trial(document, inputs) }
  expect(judge(document, free, attempt).met).toBe(true)
  expect(judge(document, { ...free, seed: 0 }, attempt)).toMatchObject({
    met: false,
    goalReached: true,
    problems: ['The seed must be 0.'],
  })
})

test.each([
  [{ violates: ['one-decision'] }, /every condition, or to none/],
  [{ outcome: 'Nothing happens' }, /there is no outcome/],
  [{ violationSays: 'They disagree.' }, /needs violates/],
  [{ seed: 1, budget: { faults: 0, actions: [] } }, /nothing can be changed/],
])('a challenge with %j is refused', (change, sentence) => {
  const document = libraryDocument('two-phase-commit')
  const challenges = [{ ...document.challenges[0], ...change }]
  expect(
    loadDocument({ ...document, challenges }, { hosts: HOST_LIMITS.library }).sentence,
  ).toMatch(sentence)
})

test.each([
  ['lost-reply', 'execute-twice', '0ms:lose:A.client/send1/REPLY.2', /first copy for only 150\sms/],
  ['ethernet-collision', 'collide-again', '0ms:pin:S1=0', /that number was chosen for it/],
])('the account of a solution in %s gives its cause', async (lesson, id, fault, cause) => {
  const { out } = await command('run', lesson, '--challenge', id, '--at', fault, '--explain')
  expect(out).toMatch(cause)
})

test('an unknown challenge is named, with those that exist', async () => {
  const { status, err } = await command('run', 'lost-reply', '--challenge', 'twice')
  expect([status, err]).toEqual([2, expect.stringContaining('use execute-twice')])
})

test('a goal that was changed in the link has another definition', async () => {
  const document = libraryDocument('lost-reply')
  const [challenge] = document.challenges
  const easier = { ...challenge, metWhen: [{ metric: 'executions', is: '>=', value: 1 }] }
  const inputs = startOf(document, challenge)
  const honest = await verdictOf('--link', linkOf(inputs, { challenge: challenge.id }))
  const forged = await verdictOf(
    '--link',
    linkOf(inputs, { challenge: challenge.id, document: { ...document, challenges: [easier] } }),
  )
  expect([honest.met, forged.met]).toEqual([false, true])
  expect(forged.definition).not.toBe(honest.definition)
})

test('a repair is free only after its own fault', () => {
  expect(faultsUsed(faults('1s:crash:A', '2s:reboot:A'))).toBe(1)
  expect(faultsUsed(faults('1s:crash:A', '2s:reboot:B'))).toBe(2)
  expect(faultsUsed(faults('1s:crash:A', '2s:reboot:A', '3s:reboot:A'))).toBe(2)
  expect(faultsUsed(faults('2s:heal:cable', '1s:cut:cable=5'))).toBe(1)
})

test('a budget limits the machines that may fail, with their processes and disks', () => {
  const challenge = { budget: { faults: 9, actions: ['crash', 'wreck', 'lose'], at: ['A'] } }
  expect(budgetProblems(challenge, faults('1s:crash:A', '1s:wreck:A/disk', '1s:lose:*'))).toEqual(
    [],
  )
  expect(budgetProblems(challenge, faults('1s:wreck:B/disk'))).toEqual(['Only A may fail, not B.'])
})

test('without faults to spend, the search tries seeds', () => {
  const document = libraryDocument('ethernet-collision')
  const challenge = { ...document.challenges[0], budget: { faults: 0, actions: [] } }
  const solution = solve(new ChallengeSearch(document, challenge))
  expect(solution.interventions).toEqual([])
  expect(solution.seed).toBeGreaterThan(1)
})

test('the search combines faults when one is not enough', () => {
  const document = libraryDocument('stable-storage')
  const challenge = (count) => ({
    metWhen: [{ metric: 'recoveredState', is: '=', value: 'lost' }],
    set: { cutAfter: 0 },
    budget: { faults: count, actions: ['wreck'] },
  })
  expect(solve(new ChallengeSearch(document, challenge(2))).interventions).toHaveLength(2)
})
