// @slow
// Released addresses that hold no run. e2e/text-pages.spec.ts tests the anchors, because it has the built pages.
import { expect, test } from 'vitest'
import { planSweep } from '../../many-runs/lab/sweep.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { VIEWS, viewIn } from '../../ui/experimenting/lab/lab.tsx'
import { formIn } from '../../ui/experimenting/lab/sweep-query.ts'
import { OPENINGS } from '../../ui/lesson/course/thread.ts'
import { COURSE_END, coursePageIn, labQueryIn } from '../../ui/store/links/plain-links.ts'
import { corpus } from './corpus.ts'
import { sweepAt } from './sweep-results.ts'

test.for(corpus('lab'))('$link of $release opens $view', ({ link, view, form }) => {
  expect(VIEWS).toContainEqual({ view: viewIn(labQueryIn(link)), label: view })
  if (!form) return
  expect(formIn(labQueryIn(link), library)).toMatchObject(form)
  expect(() => planSweep(libraryDocument(form.scenario), form)).not.toThrow()
})

test.for(corpus('sweeps'))('$link of $release plots the same points', (entry) => {
  const { form, revision, columns, points } = sweepAt(entry.link)
  expect(form).toMatchObject(entry.form)
  expect(columns.slice(0, entry.columns.length)).toEqual(entry.columns)
  const isRevised = revision > entry.revision
  expect(points).toMatchObject(isRevised ? entry.points.map(({ x }) => ({ x })) : entry.points)
})

test.for(corpus('course-pages'))('$link of $release is a page of the course', ({ link, page }) => {
  expect(coursePageIn(link)).toBe(page)
  expect(['', ...Object.keys(OPENINGS), COURSE_END]).toContain(page)
})
