import { expect, test } from 'vitest'
import { buildLessonModel } from '../../../analysis/lesson/build.ts'
import { namedInputs } from '../../../scenario/document/story/pictures.ts'
import { cardHistories } from '../../../testing/pictures/lesson-labels.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { immutableVersions } from '../scenarios/immutable-versions/document.ts'
import { swapTheName } from '../scenarios/swap-the-name/document.ts'
import { describeLesson } from './diagram.ts'

test.each([
  ['immutable', false],
  ['in-place', true],
])('%s files: a read that mixes two saves is shown as torn', (files, isTorn) => {
  const { R1 } = cardHistories(trial(immutableVersions, { parameters: { files } }), describeLesson)
  expect(R1.statuses.includes('torn read')).toBe(isTorn)
})

test.each([
  ['on', 0],
  ['off', 1],
])('comparison %s: the graph of versions marks %i edits as lost', (comparison, lost) => {
  const run = trial(swapTheName, { parameters: { comparison } })
  const figure = buildLessonModel(run, [describeLesson]).figures.get('versions')
  const { nodes } = figure({ past: (records) => records })
  expect(nodes.filter(({ note }) => note.endsWith('edit lost'))).toHaveLength(lost)
})

test.each([
  ['torn', ['torn directory block', 'crashed']],
  ['one-editor', []],
])('the run %s marks a torn block only where a crash interrupts its write', (name, expected) => {
  const run = trial(swapTheName, namedInputs(swapTheName, name))
  const labels = buildLessonModel(run, [describeLesson]).unfolded.all.map(({ label }) => label)
  expect(labels.filter((label) => /torn|crashed/.test(label))).toEqual(expected)
})
