import { expect, test } from 'vitest'
import { chipText, hostName } from '../../../analysis/api.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { faultsIn } from '../../../testing/experiments/experiment-text.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'
import { optimisticPages } from '../scenarios/optimistic-pages/document.ts'

test.each([
  ['off', true],
  ['reads-and-writes', false],
])(
  'validation %s: the sets show a lost update only if there is one',
  async (validation, isLost) => {
    const parameters = { workload: 'same-page', pagesTouched: 1, rounds: 1, validation }
    const { rows } = (await figureOf(trial(optimisticPages, { parameters }), 'accesses'))()
    expect(rows.some(({ label }) => label === 'Result')).toBe(isLost)
  },
)

test('two random pages of twenty are expected to conflict in 37 of 190 cases', async () => {
  const run = trial(optimisticPages, { parameters: { workload: 'random', rounds: 1 } })
  const { rows } = (await figureOf(run, 'validations'))()
  expect(rows[0].parts[0].value).toBeCloseTo((100 * 37) / 190)
})

test.each(['same-page', 'write-skew', 'random', undefined])(
  'with the workload %s, each version’s tree leads to all twenty pages',
  async (workload) => {
    const run = trial(optimisticPages, { parameters: { rounds: 1, ...(workload && { workload }) } })
    const { nodes, edges } = (await figureOf(run, 'trees'))()
    const pagesUnder = (id) => {
      const children = edges.filter(({ from }) => from === id)
      if (children.length > 0) return children.reduce((sum, { to }) => sum + pagesUnder(to), 0)
      const { label } = nodes.find((node) => node.id === id)
      const [first, last = first] = label.match(/\d+/g).map(Number)
      return label.endsWith('other pages') ? first : last - first + 1
    }
    const roots = nodes.filter(({ label }) => label.endsWith('’s version'))
    expect(new Set(roots.map(({ id }) => pagesUnder(id)))).toEqual(new Set([20]))
  },
)

test('the newest version has both bookings, although a lost reply makes F hear of v1 after v2', async () => {
  const interventions = faultsIn('379.34309ms:lose:F.files/send7/REPLY.1')
  const run = trial(optimisticPages, { parameters: { rounds: 1 }, interventions })
  const commits = recordsOf(run.trace, ['treeCommitted'])
  expect(commits.map(({ client }) => hostName(run.trace, client))).toEqual(['C2', 'C1'])
  const { stageRows } = (await loadLessonModel(run)).cards.find(({ name }) => name === 'F')
  const { history } = stageRows.find(({ label }) => label === 'Newest')
  for (const { index } of commits)
    expect(latest(history, index + 1).chips.map(chipText)).toEqual([
      'p0 = 1',
      'p1 = 1',
      'p10 = 1',
      'p11 = 1',
    ])
})
