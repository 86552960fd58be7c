import { expect, test } from 'vitest'
import { cableMenu, whatIf } from '../../analysis/what-if.ts'
import { budgetProblems, faultsUsed, judge, startOf } from '../../lab/challenge.ts'
import { lectures, library, libraryDocument } from '../../registry/catalogue.ts'
import { ChallengeSearch } from '../../runner/challenge-search.ts'
import { parseIntervention } from '../../share/interventions.ts'
import { encodeLink } from '../../share/link.ts'
import { USUAL_VIEW } from '../../share/state.ts'
import { EntityType } from '../../trace/entities.ts'
import { loadLessonModel } from '../../ui/lesson/load-model.ts'
import { command } from '../command.ts'
import { trial } from '../trial.ts'

const faults = (...written) => written.map((each) => parseIntervention(each).intervention)
const linkOf = (inputs, more) =>
  encodeLink({
    inputs,
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    ...more,
  })
const verdictOf = async (...args) => JSON.parse((await command('run', ...args)).out).challenge

function solve(search) {
  for (let i = 0; i < search.attempts; i++) {
    const solution = search.attempt(i)
    if (solution) return solution
  }
  return null
}

test.each(lectures)('the lecture $id has a challenge', ({ inClass, afterClass }) => {
  const challenges = [...inClass, ...afterClass].flatMap(
    (id) => libraryDocument(id).challenges ?? [],
  )
  expect(challenges.length).toBeGreaterThan(0)
})

const all = library.flatMap((document) =>
  (document.challenges ?? []).map((challenge) => [document.id, challenge.id, document, challenge]),
)

test.each(all)(
  '%s: %s is unsolved at the start, and solvable',
  async (_, id, document, challenge) => {
    const start = linkOf(startOf(document, challenge), { challenge: id })
    expect(await verdictOf('--link', start)).toMatchObject({
      met: false,
      goalReached: false,
      problems: [],
    })
    const solution = solve(new ChallengeSearch(document, challenge))
    expect(solution.seed, 'solvable in the run that a student starts with').toBe(1)
    expect(await verdictOf('--link', linkOf(solution, { challenge: id }))).toMatchObject({
      id,
      met: true,
    })
  },
)

/** What the “What if” dialog offers for each frame, and for each machine and the cable where the arrow keys stop. */
async function offeredFaults(document, inputs) {
  const run = { inputs, ...trial(document, inputs) }
  const { trace, setup } = run
  const after = (i) => ({ trace, setup, prefix: i + 1, time: trace.time(i) })
  const menus = (await loadLessonModel(run)).events.flatMap((i) => [
    ...setup.hosts.map(({ name }) => whatIf(after(i), name)),
    cableMenu(after(i), setup.cable.metres / 4),
  ])
  for (let i = 0; i < trace.length; i++) {
    const entity = trace.entity(i)
    if (
      entity >= 0 &&
      trace.typeOf(entity) === EntityType.frame &&
      trace.recordsOf(entity)[0] === i
    )
      menus.push(whatIf(after(i), trace.nameOf(entity)))
  }
  return menus.flatMap((menu) =>
    menu.choices.flatMap((each) => (each.vain ? [] : each.intervention)),
  )
}

test.each(all)('%s: %s can be solved in the page', async (_, _id, document, challenge) => {
  const start = startOf(document, challenge)
  const search = new ChallengeSearch(document, challenge)
  // In the order of a golden-ratio sequence, so that the first attempts are spread over the run.
  const offered = (await offeredFaults(document, start))
    .filter((fault) => budgetProblems(challenge, [fault]).length === 0)
    .map((fault, i) => ({ fault, rank: (i * 0.618034) % 1 }))
    .sort((a, b) => a.rank - b.rank)
  expect(offered.some(({ fault }) => search.solves({ ...start, interventions: [fault] }))).toBe(
    true,
  )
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
