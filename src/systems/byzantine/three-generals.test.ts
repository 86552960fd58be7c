/** The lesson's proof that three generals cannot tolerate a traitor, compared with its runs. */
import { expect, test } from 'vitest'
import { recordsOf } from '../../analysis/lesson/records.ts'
import { inputsOf } from '../../testing/library/slides.ts'
import { textsOfSlide } from '../../testing/library/stage-texts.ts'
import { trial } from '../../testing/runs/trial.ts'
import { document } from './scenarios/byzantine-generals/document.ts'

const RUNS = ['attack', 'split', 'retreat']
const runOf = (id: string, changes = {}) =>
  trial(document, { parameters: { ...inputsOf(document, id).parameters, ...changes } })
const receivedBy = (general: string, id: string) =>
  recordsOf(runOf(id).trace, ['orderAccepted'])
    .filter(({ host }) => host === general)
    .map(({ path, order }) => `${path}: ${order}`)

test('each lieutenant receives the same from a traitorous commander as from a loyal one', () => {
  for (const id of ['attack', 'split'])
    expect(receivedBy('G2', id)).toEqual(['1: attack', '1,3: retreat'])
  for (const id of ['retreat', 'split'])
    expect(receivedBy('G3', id)).toEqual(['1: retreat', '1,2: attack'])
})

test.each([
  ['commander', ['neither', 'agreement', 'neither']],
  ['attack', ['neither', 'neither', 'validity']],
  ['retreat', ['validity', 'neither', 'neither']],
])('the rule “%s” for ties fails in one of the three runs', (tie, violated) => {
  const results = RUNS.map((id) => runOf(id, { tie }).summary.metrics.violatedConditionState)
  expect(results).toEqual(violated)
})

test.each([
  ['twin', /G2 \| attacks.*G2 \| attacks/],
  ['third-run', /G3 \| retreats.*G3 \| retreats/],
  ['no-rule', /G2 \| attacks \| G3 \| retreats/],
  ['forgery', /RETREAT, bad signature/],
  ['answer to signatures', /G2 \| retreats \| G3 \| retreats/],
])('the step %s draws the decisions that it names', async (step, decisions) => {
  expect(await textsOfSlide(document.id, step)).toMatch(decisions)
})

test('with signatures, a lieutenant retreats only if its valid orders differ', () => {
  const decisionsOf = (id: string) =>
    recordsOf(runOf(id, { algorithm: 'sm' }).trace, ['generalDecided'])
      .filter(({ host }) => host === 'G2')
      .map(({ order }) => order)
  expect(['three', 'twin'].flatMap(decisionsOf)).toEqual(['attack', 'retreat'])
})

test.each(['split', 'silent', 'conspiring', 'late'])(
  'with the strategy %s, it makes no difference which lieutenants are the traitors',
  (strategy) => {
    for (const commander of ['loyal', 'traitor']) {
      const [first, last] = ['first', 'last'].map(
        (traitorsAt) =>
          trial(document, { parameters: { strategy, commander, traitorsAt } }).summary.metrics,
      )
      expect(first.violatedConditionState).toBe(last.violatedConditionState)
    }
  },
)
