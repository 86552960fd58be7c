import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { latest } from '../../../analysis/lesson/sorted.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { findRecord } from '../../../simulation/trace/matching.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { lostReply } from '../scenarios/lost-reply/document.ts'
import { describeLesson } from './diagram.ts'

test.each([
  ['kept', ['A #1 + reply']],
  ['volatile', []],
])('after a reboot, the card shows what a %s duplicate filter holds', (duplicateTable, entries) => {
  const inputs = namedInputs(lostReply, 'rebooted')
  const run = trial(lostReply, { ...inputs, parameters: { duplicateTable } })
  const server = buildLessonModel(run, [describeLesson]).cards.find(({ name }) => name === 'S')
  const { history } = server.rows.find(({ label }) => label === 'Duplicate filter')
  expect(latest(history, findRecord(run.trace, { kind: 'reboot' }) + 1).chips).toEqual(entries)
})
