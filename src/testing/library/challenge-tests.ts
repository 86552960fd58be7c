import { expect, test } from 'vitest'
import { cableMenu, faultMenu, faultMenuOf } from '../../analysis/faults/fault-menu.ts'
import { namedBlocks } from '../../analysis/faults/fault-menu-disks.ts'
import { ChallengeSearch } from '../../many-runs/search/challenge-search.ts'
import { budgetProblems, startOf } from '../../many-runs/search/results/challenge.ts'
import { encodeLink } from '../../sharing/links/link.ts'
import { USUAL_VIEW } from '../../sharing/links/state.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { command } from '../runs/command.ts'
import { cachedTrial } from './cached-runs.ts'

export const linkOf = (inputs, more) =>
  encodeLink({
    inputs,
    cursor: { time: 0, ordinal: 0 },
    selection: null,
    view: USUAL_VIEW,
    ...more,
  })
export const verdictOf = async (...args) =>
  JSON.parse((await command('run', ...args)).out).challenge

export function solve(search) {
  for (let i = 0; i < search.attempts; i++) {
    const solution = search.attempt(i)
    if (solution) return solution
  }
  return null
}

/** What the “What if” dialog offers for each frame, and for each machine, named block and the cable where the arrow keys stop. */
export async function offeredFaults(run) {
  const { trace, setup } = run
  const blocks = namedBlocks(run)
  const after = (i) => ({ trace, setup, prefix: i + 1, time: trace.time(i) })
  const menus = (await loadLessonModel(run)).events.flatMap((i) => [
    ...setup.hosts.map(({ name }) => faultMenu(after(i), name)),
    ...blocks.map((block) => faultMenuOf(after(i), block)),
    cableMenu(after(i), setup.cable.metres / 4),
  ])
  for (let i = 0; i < trace.length; i++) {
    const entity = trace.entity(i)
    if (
      entity >= 0 &&
      trace.typeOf(entity) === EntityType.frame &&
      trace.recordsOf(entity)[0] === i
    )
      menus.push(faultMenu(after(i), trace.nameOf(entity)))
  }
  return menus.flatMap((menu) =>
    [...menu.choices, ...(menu.atOneReceiver ?? [])].flatMap((each) =>
      each.vain ? [] : each.intervention,
    ),
  )
}

export function testChallenges(document) {
  const all = (document.challenges ?? []).map((challenge) => [challenge.id, challenge])

  test.each(all)(
    'the challenge %s is unsolved at the start, and solvable',
    async (id, challenge) => {
      const start = linkOf(startOf(document, challenge), { challenge: id })
      expect(await verdictOf('--link', start)).toMatchObject({
        met: false,
        goalReached: false,
        problems: [],
        conditions: expect.arrayContaining([{ says: expect.any(String), met: false }]),
      })
      const solution = solve(new ChallengeSearch(document, challenge))
      expect(solution.seed, 'solvable in the run that a student starts with').toBe(1)
      expect(await verdictOf('--link', linkOf(solution, { challenge: id }))).toMatchObject({
        id,
        met: true,
        explanation: expect.any(String),
      })
    },
  )

  test.each(all)('the challenge %s can be solved in the page', async (_, challenge) => {
    const start = startOf(document, challenge)
    const search = new ChallengeSearch(document, challenge)
    const offeredAfter = (interventions) => {
      const inputs = { ...start, interventions }
      return offeredFaults({ inputs, ...cachedTrial(document, inputs) })
    }
    if (challenge.solution) {
      expect(search.solves({ ...start, interventions: challenge.solution })).toBe(true)
      // Each fault moves to the nearest instant at which a menu offers it, and at which it still works.
      let faults = challenge.solution
      for (const [i, fault] of challenge.solution.entries()) {
        faults = (await offeredAfter(faults.slice(0, i)))
          .filter(({ action, target }) => action === fault.action && target === fault.target)
          .sort((a, b) => Math.abs(a.time - fault.time) - Math.abs(b.time - fault.time))
          .map(({ time }) => faults.with(i, { ...fault, time }))
          .find((interventions) => search.solves({ ...start, interventions }))
        expect(faults, `fault ${i + 1}`).toBeDefined()
      }
      return
    }
    // In the order of a golden-ratio sequence, so that the first attempts are spread over the run.
    const offered = (await offeredAfter([]))
      .filter((fault) => budgetProblems(challenge, [fault]).length === 0)
      .map((fault, i) => ({ fault, rank: (i * 0.618034) % 1 }))
      .sort((a, b) => a.rank - b.rank)
    expect(offered.some(({ fault }) => search.solves({ ...start, interventions: [fault] }))).toBe(
      true,
    )
  })
}
