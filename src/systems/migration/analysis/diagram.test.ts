// @slow
import { expect, test } from 'vitest'
import { recordsOf } from '../../../analysis/lesson/records.ts'
import { parseFault } from '../../../many-runs/search/mutants.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { readScreen } from '../../../testing/experiments/screen-text.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { sandboxRun } from '../../../testing/sandbox/sandbox-run.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'

test('pages that were never sent, or that a crash has lost, are not drawn as copied', async () => {
  const run = trial(libraryDocument('process-migration'), {
    parameters: { addressSpaceKB: 256 },
    interventions: [parseFault('1.056194812s:crash:New')],
  })
  const memory = (await figureOf(run, 'memory'))()
  expect(memory.title).toContain('New has lost its copy')
  expect(memory.cells.filter(({ text }) => text !== '')).toEqual([])
  expect((await figureOf(run, 'rounds'))().rows).toMatchObject([
    { label: 'round 1, unfinished', parts: [{ value: 160 }] },
  ])
})

test('after the destination crashes, the bar of copying lasts until the source gives up', async () => {
  const run = trial(libraryDocument('process-migration'), {
    parameters: { addressSpaceKB: 256 },
    interventions: [parseFault('1.056194812s:crash:New')],
  })
  const [ended] = recordsOf(run.trace, ['migrationEnded'])
  const { rows } = (await figureOf(run, 'timeline'))()
  expect(ended.time).toBeGreaterThan(1.5e9)
  expect(rows.find(({ label }) => label === 'Copying').bars.at(-1).to).toBe(ended.time)
})

test('a request that reaches a frozen process is not drawn as waiting for it', async () => {
  const run = trial(libraryDocument('process-migration'), {
    parameters: { addressSpaceKB: 256 },
    interventions: [parseFault('1.79s:crash:New')],
  })
  const dropped = recordsOf(run.trace, ['putOffFrozen']).map(({ entity }) => entity)
  const { unfolded } = await loadLessonModel(run)
  const requests = unfolded.all.filter(({ entity }) => dropped.includes(entity))
  expect(requests.length).toBeGreaterThan(1)
  expect(requests.flatMap(({ arrivals }) => arrivals.filter(({ taken }) => taken))).toEqual([])
})

test.each([
  ['left', '5 KB never sent (×)', ['39 → 38']],
  ['copied', 'received 256 + 40 + 11 + 5 KB', []],
])('if the last dirty pages are %s, New says “%s”', async (rest, amount, setbacks) => {
  const { row } = await readScreen('process-migration', [], { addressSpaceKB: 256, rest })
  expect(row('New', 'Amount').at(-1)).toBe(amount)
  expect(row('C', 'Last reply').filter((text) => text.includes('→'))).toEqual(setbacks)
})

test.each(['copied', 'left'])('pre-copy ends at the freeze if the rest is %s', async (rest) => {
  const run = trial(libraryDocument('process-migration'), {
    parameters: { addressSpaceKB: 256, rest },
  })
  const [frozen] = recordsOf(run.trace, ['guestFrozen'])
  const { phases } = await loadLessonModel(run)
  expect(phases.filter(({ text }) => text === 'Frozen')).toMatchObject([{ at: frozen.index }])
})

test('the band “Frozen” outlasts the crash of the destination', async () => {
  const { model } = await sandboxRun(
    libraryDocument('process-migration'),
    ['50ms:call:Old:migrate New', '550ms:crash:New'],
    { method: 'freeze-and-copy' },
  )
  const { phases, trace } = model
  const [thawed] = recordsOf(trace, ['guestThawed'])
  expect(phases[phases.findIndex(({ text }) => text === 'Frozen') + 1].at).toBe(thawed.index)
})
