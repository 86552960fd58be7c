import { expect, test } from 'vitest'
import { chipText, nowAt } from '../../../analysis/lesson/figure.ts'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { stepCursors } from '../../../analysis/story/story-steps.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { recordRun } from '../../../many-runs/what-if/recorded-run.ts'
import { inputsOf } from '../../../scenario/document/rules/rule-runs.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { stableStorage } from '../scenarios/stable-storage/document.ts'

async function history(...faults) {
  const run = trial(stableStorage, { interventions: faults.map(parseFault) })
  const { rows } = (await figureOf(run, 'history'))()
  return rows.map(({ label, cells }) => `${label}: ${cells.map(chipText).join(' ')}`)
}

test('the history shows both copies and the readable value after each step', async () => {
  expect(await history()).toEqual([
    'start: 0 0 0',
    'write disk 1: 100 0 100',
    'write disk 2: 100 100 100',
    'write disk 1, crash: torn 100 100',
    'repair disk 1: 100 100 100',
  ])
})

test('without checksums, a read would return the torn copy', async () => {
  const run = trial(stableStorage, { parameters: { checksums: 'off' } })
  const { rows } = (await figureOf(run, 'history'))()
  const { cells } = rows.find(({ label }) => label === 'write disk 1, crash')
  expect(cells.map(chipText)).toEqual(['torn', '100', 'garbage'])
})

test('a disk that fails before the server starts is drawn as lost', async () => {
  expect(await history('10us:wreck:S/disk2')).toContain('write disk 1: 100 lost 100')
})

test('a write that a crash prevents is shown as having no effect', async () => {
  const run = trial(stableStorage, { parameters: { cutAfter: 2.5 } })
  const { rows } = (await figureOf(run, 'history'))()
  const { cells } = rows.find(({ label }) => label === 'write disk 2, crash')
  expect(cells.map(chipText)).toEqual(['70', 'still 100', '70'])
})

// A write has one bar while the disk finds the block, and another while it overwrites it.
test.each([
  [{}, ['seek,torn', '']],
  [{ cutAfter: 3 }, ['seek,write', 'seek,torn']],
  [{ copies: 'concurrent' }, ['seek,torn', 'seek,torn']],
  [{ copies: 'concurrent', cutAfter: 0.5 }, ['seek', 'seek']],
])('with %j, the chart draws the two writes as %j', async (parameters, labels) => {
  const run = trial(stableStorage, { parameters })
  const [restart] = recordsOf(run.trace, ['reboot'])
  const { rows } = (await figureOf(run, 'accesses'))(restart.index)
  const drawn = rows.map(({ bars }) => bars.slice(0, 2).map(({ label }) => label))
  expect(drawn.map(String)).toEqual(labels)
})

test('the question about two good copies shows no new copy, and its answer rests where they differ', async () => {
  const { at } = stableStorage.story.find(({ ask }) => ask === 'between')
  const { run, reveal } = stableStorage.predictions.find(({ id }) => id === 'between')
  const shown = trial(stableStorage, namedInputs(stableStorage, run))
  const copies = await figureOf(shown, 'copies')
  const balancesAt = (at) =>
    copies(shown.trace.prefix(stepCursors(shown.trace, [{ at }])[0])).rows.map(({ cells }) =>
      chipText(cells[0]),
    )
  expect(balancesAt(at)).toEqual(['100', '100'])
  expect(balancesAt(reveal.to)).toEqual(['70', '100'])
})

test('a block has no value while it is being written, even with the same contents', async () => {
  const interventions = ['160ms:call:S:write 70', '300ms:call:S:write 70'].map(parseFault)
  const inputs = inputsOf(stableStorage, { overrides: { byHand: 'on' }, interventions })
  const { model } = await recordRun(stableStorage, inputs)
  const row = model.cards[0].rows.find(({ label }) => label === 'Disk 1')
  const values = row.history.flatMap(({ chips }) => chips.map(chipText))
  expect(values.slice(-5)).toEqual(['0', 'writing', '70', 'writing', '70'])
})

test('the table of the update leaves out the earlier write, also before the update begins', async () => {
  const { model } = await recordRun(stableStorage, inputsOf(stableStorage, {}))
  const { index, time } = recordsOf(model.trace, ['stablePutOpen'])[1]
  const { rows } = model.figures.get('update')(nowAt(index, time))
  expect(rows.map(({ label, cells }) => [label, ...cells.map(chipText)])).toEqual([
    ['before', '100', '100', '100'],
  ])
})
