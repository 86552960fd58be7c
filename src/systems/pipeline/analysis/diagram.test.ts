import { expect, test } from 'vitest'
import { diagramsOf } from '../../../testing/library/drawn-diagram.ts'
import { panelsOf, slideOf } from '../../../testing/library/lesson-pages.ts'
import { figureOf } from '../../../testing/pictures/lesson-run.ts'
import { wordsOfSketch } from '../../../testing/pictures/sketch-words.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { pipeline } from '../scenarios/pipeline/document.ts'

test('the work figure counts service time, not time spent blocked or waiting', async () => {
  const run = trial(pipeline, { parameters: { records: 20 } }, 'everything', { derived: false })
  const { rows } = (await figureOf(run, 'work'))()
  const [read, format, check, print, total, elapsed] = rows.map(({ parts }) => parts[0].value)
  expect([read, format, check, print].map((ms) => Math.round(ms / 200))).toEqual([1, 3, 1, 1])
  expect(total).toBeCloseTo(read + format + check + print)
  expect(elapsed / run.summary.metrics.makespanMs).toBeCloseTo(1, 1)
})

test('one processor gives no speedup', async () => {
  const parameters = { records: 10, processors: 1 }
  const run = trial(pipeline, { parameters }, 'everything', { derived: false })
  expect((await figureOf(run, 'work'))().title).toMatch(/= (0\.9|1\.0)$/)
})

test('A waits for the ACK of record #8 until format has taken #4', async () => {
  const slide = await slideOf('pipeline', 'withheld')
  const [{ drawn }] = diagramsOf(slide.runs, panelsOf(slide))
  expect(drawn.map(({ item }) => item.label).join(', ')).toBe(
    'RECORD #6, ACK, RECORD #7, ACK, waiting, RECORD #8, takes #4, ACK',
  )
  expect(wordsOfSketch(panelsOf(slide)[0].sketch)).toContain('#5, #6, #7, #8')
})
