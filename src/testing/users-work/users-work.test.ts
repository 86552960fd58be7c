// @slow
// The library's tests of pictures, explanations and maps, on work that no author has prepared for them.
import { describe, expect, test } from 'vitest'
import { outcomeOf } from '../../many-runs/what-if/fault-map.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { sweepSize } from '../harness/sweep-size.ts'
import { testExplanations } from '../library/explanation-tests.ts'
import { testRandomPictures } from '../library/renderer-tests.ts'
import { edgeProblems, mapProblems } from './map-problems.ts'
import { USERS_WORK, usersDocument } from './users-work.ts'

const FAULTS_OF_A_KIND = sweepSize({ tiers: 4, full: 40 })
const STRETCHES_OF_A_KIND = sweepSize({ tiers: 2, full: 10 })

function testMap(document) {
  test('the map’s word and sentence agree with the run that it plays', async () => {
    const { counts, problems } = await mapProblems(document, FAULTS_OF_A_KIND)
    expect(problems).toEqual([])
    expect(counts).not.toEqual({})
  }, 120_000)
}

describe.each(USERS_WORK)('$name', ({ document }) => {
  test('no author has prepared its map or its pictures', () => {
    expect([document.whatIf, document.stage]).toEqual([undefined, undefined])
  })
  testRandomPictures(document)
  testExplanations(document)
  testMap(document)
  test('a window has its result from one end to the other', async () => {
    expect(await edgeProblems(document, STRETCHES_OF_A_KIND)).toEqual([])
  }, 120_000)
})

test.each(['saga.py', 'two-machines'])(
  'every window of %s has its result from one end to the other',
  async (name) => expect(await edgeProblems(usersDocument(name), 20)).toEqual([]),
  60_000,
)

describe.each([
  'andrew-or-nfs',
  'mutual-exclusion',
  'nobody-holds-the-list',
  'page-read',
  'parallel-make',
  'two-phase-commit',
])('%s without its cases', (id) => testMap(libraryDocument(id)))

test.each([
  ['COMMIT from C does not reach F', 'quotes.scenario.json', 'no copy of that message arrives'],
  ['A − from C does not reach F', 'quotes.scenario.json', 'by its whole name'],
  ['QUOTE(20) from S2 does not reach C', 'quotes.scenario.json', 'has a use for that message'],
  ['GET from R1 does not reach H', 'leases.py', 'Watch it tells of that loss'],
])('the comparison rejects the clause “%s”', async (clause, name, claim) => {
  const heading = `The goal “G” is not met; ${clause}`
  const mutant = (map, run) => ({ ...outcomeOf(map, run), heading })
  const { problems } = await mapProblems(usersDocument(name), 4, mutant)
  expect(problems.join()).toContain(claim)
})

test.each([
  ['is always green', 'two-machines', { result: 'ok' }, 'no work fails or waits'],
  ['withholds its verdict', 'new-protocol', { result: 'unknown' }, 'neither work nor a goal'],
  ['calls a failure blocked', 'two-machines', { result: 'blocked' }, 'work waits'],
  ['hides a loss', 'andrew-or-nfs', { heading: 'E writes v1' }, 'admits that less is done'],
])('the comparison rejects a map that %s', async (_flaw, name, change, claim) => {
  const mutant = (map, run) => ({ ...outcomeOf(map, run), ...change })
  const { problems } = await mapProblems(libraryDocument(name) ?? usersDocument(name), 3, mutant)
  expect(problems.join()).toContain(claim)
})
