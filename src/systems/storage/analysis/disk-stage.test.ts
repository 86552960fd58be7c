import { expect, test } from 'vitest'
import { chipText } from '../../../analysis/lesson/figure.ts'
import { faultsIn } from '../../../testing/experiments/experiment-text.ts'
import { explainedRun } from '../../../testing/experiments/experiments.ts'
import { stableStorage } from '../scenarios/stable-storage/document.ts'

/** What a row of the stage shows, one entry for each change. */
function shown({ model }, label) {
  const { history } = model.cards[0].stageRows.find((row) => row.label === label)
  return history
    .map(({ chips }) => [...new Set(chips.map(chipText))].join())
    .filter((text, i, all) => text !== all[i - 1])
}

test('in the lesson, each disk opens the menu of its block', async () => {
  const { model } = await explainedRun(stableStorage, {})
  expect(model.stage.machines.map(({ entity }) => entity?.split('/')[1])).toEqual([
    undefined,
    'disk1',
    'disk2',
  ])
})

test('the bytes of each write are new until the next write begins', async () => {
  const run = await explainedRun(stableStorage, { parameters: { cutAfter: 0 } })
  expect(shown(run, 'Disk 1 block').filter((text) => text !== 'new,old')).toEqual([
    'old',
    'new,…',
    'new',
    'old',
    'new,…',
    'new',
  ])
})

test.each([
  ['interrupt', 'crash'],
  ['tear', 'tear'],
])('a disk shows the fault “%s” until it strikes', async (action, word) => {
  const interventions = faultsIn(`200ms:${action}:S/disk2`)
  const run = await explainedRun(stableStorage, { parameters: { cutAfter: 0 }, interventions })
  expect(shown(run, 'Disk 2 fault')).toEqual([word, ''])
})
