// @slow
// Each of these faults needs a further failure in the middle of a recovery. The seeds are ones that find them early.
import { expect, test } from 'vitest'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { searchGuided } from './guided-search.ts'
import { applyMutation, parseFault } from './mutants.ts'
import { runSeed } from './swarm.ts'

/** A changed model may need far more runs. Then choose another seed. */
const RUNS_MAX = 1500

const MEMBERS = { letters: 2, lossPercent: 0, replicas: 3, resilience: 1 }
const SITES = { letters: 3, lossPercent: 0, sites: 3 }

test.each([
  ['ordered-multicast', { 'ordered-member': { inherited: 'counts-votes' } }, MEMBERS, 8],
  ['ordered-multicast', { 'ordered-member': { oldHistory: 'erased' } }, MEMBERS, 3],
  ['token-site', { 'token-site': { oldHistory: 'erased' } }, SITES, 2],
])('given no fault, the search of %s catches the mutant %j', (id, args, parameters, from) => {
  const document = libraryDocument(id)
  const mutate = (bound) => applyMutation(bound, { args })
  const [finding] = searchGuided(document, {
    ...{ from, count: RUNS_MAX, parameters, run: { mutate } },
    shouldStop: ({ unexplained }) => unexplained.length > 0,
  }).unexplained
  expect(document.checks).toContain(finding?.check)

  const seed = Number(/--seed (\d+)/.exec(finding.command)[1])
  const interventions = [...finding.command.matchAll(/--at "(.*?)"/g)].map(([, at]) =>
    parseFault(at),
  )
  const set = Object.entries(parameters).filter(([key]) =>
    finding.command.includes(`--set ${key}=`),
  )
  const inputs = {
    ...defaultInputs(document),
    seed,
    parameters: Object.fromEntries(set),
    interventions,
  }
  const installedNs = []
  const observer = (context) => context.on('installed', ({ time }) => installedNs.push(time))
  expect(runSeed(document, inputs, { mutate, observer }).failures[0].says).toBe(finding.says)
  expect(runSeed(document, inputs).failures, 'the repaired protocol').toEqual([])
  const faults = interventions.filter(({ action }) => action !== 'heal')
  expect(faults.at(-1).time, 'a fault after a change of view').toBeGreaterThanOrEqual(
    installedNs[0],
  )
})
