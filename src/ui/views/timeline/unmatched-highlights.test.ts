// @slow
import { expect, test } from 'vitest'
import { labelsOf } from '../../../scenario/document/annotation/labels.ts'
import { libraryDocument } from '../../../scenario/registry/catalogue.ts'
import { slidesOf } from '../../../testing/library/slides.ts'
import { sceneOf } from '../../drawing/picture/scene.ts'
import { withChart } from './still-chart.ts'
import { highlightProblem } from './unmatched-highlights.ts'

const SIZE = { width: 1200, height: 900 }

test.each([
  ['two-phase-commit', 'wire', /^P1 → C: YES$/],
  ['two-phase-commit', 'diagram', /^Time is not to scale$/],
  ['nobody-holds-the-list', 'timeline', /reaches no member$/],
])('in %s, every label of the %s can be highlighted as it is drawn', async (id, tab, wanted) => {
  // The page draws a teacher's steps to scale.
  const labelsIn = ({ model, cursor, step }) =>
    sceneOf([withChart({ model, cursor, step }, tab, { isToScale: true })], step, SIZE)
      .flatMap(({ sketch }) => sketch.shapes)
      .flatMap((shape) => (shape.type === 'text' ? shape.text : []))
  // Unlike the library's steps, a teacher's may have only an instant.
  const run = (await slidesOf(libraryDocument(id)))
    .flatMap(({ runs: [{ model, cursor, step }] }) =>
      [{ to: cursor }, step].map((each) => ({ model, cursor, step: { ...each, highlight: [] } })),
    )
    .find((each) => labelsIn(each).some((label) => wanted.test(label)))
  const refused = [...new Set(labelsIn(run))].filter((label) =>
    highlightProblem(run.model, { ...run.step, highlight: labelsOf(label) }, tab),
  )
  expect(refused).toEqual([])
  expect(highlightProblem(run.model, { ...run.step, highlight: ['P9 → C: YES'] }, tab)).toContain(
    'P9',
  )
})
