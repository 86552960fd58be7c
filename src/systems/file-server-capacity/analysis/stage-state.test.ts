import { expect, test } from 'vitest'
import { chipText } from '../../../analysis/lesson/figure.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { loadLessonModel } from '../../../ui/drawing/picture/load-model.ts'

test.each([
  ['its READ is lost', 300, ['idle', 'idle']],
  ['its DATA is lost', 320, ['busy', 'idle']],
])('a workstation that waits is not in the server’s queue if %s', async (_, ms, expected) => {
  const interventions = [{ time: ms * 1e6, action: 'isolate', target: 'W3' }]
  const run = trial(libraryDocument('hundred-workstations'), {
    parameters: { seconds: 5 },
    interventions,
  })
  const { cards, trace } = await loadLessonModel(run)
  const { history } = cards
    .find(({ name }) => name === 'F1')
    .stageRows.find(({ label }) => label === 'Processor load')
  expect(
    [325, 420].map((at) => chipText(latest(history, trace.firstAt(at * 1e6)).chips[0])),
  ).toEqual(expected)
})
